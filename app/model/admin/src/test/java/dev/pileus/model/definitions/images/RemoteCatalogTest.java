package dev.pileus.model.definitions.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Product;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.model.connections.Route;
import dev.pileus.model.definitions.images.RemoteCatalog.Offer;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.ImageProxy;
import dev.pileus.testkit.ImageServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteCatalogTest {
    private static final String INDEX =
            """
            {"index": {"i": {"datatype": "image-downloads", "path": "streams/v1/images.json"}}}
            """;
    private static final String PRODUCTS =
            """
            {"products": {
              "a": {"aliases": "debian/bookworm/default,debian/bookworm,debian/12", "arch": "amd64",
                "os": "Debian", "release_title": "bookworm", "variant": "default", "versions": {
                "20260102": {"items": {
                  "m": {"ftype": "incus.tar.xz", "size": 1, "combined_squashfs_sha256": "a2"},
                  "s": {"ftype": "squashfs", "size": 20}}},
                "20260101": {"items": {
                  "m": {"ftype": "incus.tar.xz", "combined_squashfs_sha256": "a1",
                        "combined_disk-kvm-img_sha256": "a3"},
                  "s": {"ftype": "squashfs"}, "d": {"ftype": "disk-kvm.img"}}}}},
              "b": {"aliases": "debian/12", "arch": "arm64", "versions": {"20260101": {"items": {
                  "u": {"ftype": "incus_combined.tar.gz", "sha256": "b1"}}}}},
              "c": {"aliases": "24.04,lts,n,noble", "arch": "amd64", "versions": {"20260101": {"items": {
                  "m": {"ftype": "lxd.tar.xz", "combined_squashfs_sha256": "c1"},
                  "s": {"ftype": "squashfs"}}}}}}}
            """;

    @TempDir private Path tree;
    private ImageServer server;

    @BeforeEach
    void serve() throws Exception {
        var streams = Files.createDirectories(tree.resolve("streams/v1"));
        Files.writeString(streams.resolve("index.json"), INDEX);
        Files.writeString(streams.resolve("images.json"), PRODUCTS);
        server = new ImageServer(tree);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void findsRegistriesAndShowsNoLogin() throws IOException {
        Files.writeString(
                Files.createDirectories(tree.resolve(".config/incus")).resolve("config.yml"),
"""
remotes:
  open: {addr: "https://oci.invalid", protocol: oci, public: true}
  own: {addr: "https://me:hunter2@oci.invalid:5000/team", protocol: oci}
  unparsable: {addr: "https://me:hunter%zz@oci.invalid", protocol: oci}
  token: {addr: "https://hunter2@oci.invalid", protocol: oci}
""");
        var environment =
                new ClientEnvironment(
                        Map.of(), tree, tree, ClientEnvironment.OperatingSystem.LINUX);
        var remotes = new ImageRemotes(ImageRemotes.configuredIn(environment));
        var source = remotes.namedIn("own:").orElseThrow().source("app:1");

        assertThat(remotes.all()).map(ImageRemote::name).containsExactlyInAnyOrder("open", "own");
        assertThat(source.server()).contains("me:hunter2@");
        assertThat(source.toString()).doesNotContain("hunter2");
        assertThat(
                        ImageRemotes.command(
                                source, new StockCommands(Product.INCUS, ""), image -> image))
                .contains("--protocol=oci")
                .endsWith("\noci.invalid-5000-team:app:1")
                .doesNotContain("hunter2");
        assertThat(OciImages.refusal(scene(Software.LXD_5_0).image().server(), false))
                .contains(Phrase.of("catalog.oci.unsupported"));
    }

    @Test
    void offersWhatTheServerCanUse() throws IOException {
        assertThat(offers(scene(Software.INCUS_NEWEST), "", false))
                .map(Offer::alias)
                .containsExactly("debian/12");
        assertThat(offers(scene(Software.LXD_5_0), "", false))
                .map(Offer::alias)
                .containsExactly("24.04");
        assertThat(offers(scene(Software.PILEUS), "", false)).hasSize(2);
        assertThat(offers(scene(Software.LXD_5_0), "", true)).isEmpty();
    }

    @Test
    void describesAndSearchesTheNewestBuildOfEachType() throws IOException {
        var container = offers(scene(Software.INCUS_NEWEST), "", false).getFirst();
        assertThat(container.entry().title()).isEqualTo("Debian bookworm");
        assertThat(container.entry().size()).isEqualTo(21);
        assertThat(List.of("", "BOOK 12", "debian/12/amd64")).allMatch(container::matches);
        assertThat(container.matches("debian 13")).isFalse();
        assertThat(offers(scene(Software.INCUS_NEWEST), "", true))
                .map(one -> one.entry().serial())
                .containsExactly("20260101");
    }

    @Test
    void namesTheArchitectureInAMixedCluster() throws IOException {
        var mixed =
                scene(Software.INCUS_NEWEST)
                        .member("m2", "architecture", "aarch64")
                        .groups("m2", "arm");
        assertThat(offers(mixed, "", false))
                .map(Offer::alias)
                .containsExactly("debian/12/amd64", "debian/12/arm64");
        assertThat(offers(mixed, "@arm", false))
                .map(Offer::alias)
                .containsExactly("debian/12/arm64");
    }

    @Test
    void usesTheProxyOfTheEnvironmentOrTheConnection() throws IOException {
        try (var proxy = new ImageProxy(server, "me", "pw")) {
            var environment = new ProxySettings("http://me:pw@" + proxy.address(), "");
            var _ = RemoteCatalog.read(remote(server.address()), environment, Route.ENVIRONMENT);
            assertThat(proxy.requests()).isEmpty();

            var far = remote("https://images.invalid");
            assertThat(RemoteCatalog.read(far, environment, Route.DIRECT))
                    .isEqualTo(
                            RemoteCatalog.read(
                                    far,
                                    ProxySettings.NONE,
                                    new Route.Proxy("socks5://me:pw@" + proxy.address())));
            assertThat(proxy.requests())
                    .containsOnly("CONNECT images.invalid:443", "SOCKS images.invalid:443");
        }
    }

    @Test
    void failsOnATruncatedOrEndlessCatalog() throws IOException {
        var file = tree.resolve("streams/v1/images.json");
        Files.writeString(file, PRODUCTS.substring(0, 300));
        assertThatThrownBy(this::read).isInstanceOf(IOException.class);

        var product =
                "'p': {'aliases': '%s', 'versions': {'1': {'items': {'u': {'ftype': 'lxd_combined.tar.gz', 'sha256': 'a'}}}}},"
                        .formatted("x".repeat(50_000));
        Files.writeString(file, ("{'products': {" + product.repeat(50)).replace('\'', '"'));
        assertThatThrownBy(this::read).hasMessageContaining("too long");
    }

    @Test
    void addsTheBuiltInRemotesToThoseOfTheStockClients() throws IOException {
        var pins = Files.createDirectories(tree.resolve(".config/lxc/servercerts"));
        Files.writeString(pins.resolve("mine.crt"), server.certificate());
        Files.writeString(
                pins.resolveSibling("config.yml"),
                """
                remotes:
                  images: {addr: "https://images.linuxcontainers.org", protocol: simplestreams}
                  mine: {addr: "https://images.invalid", protocol: simplestreams, public: true}
                  open: {addr: "https://open.invalid:8443", protocol: lxd, public: true}
                  cluster: {addr: "https://cluster.invalid:8443", protocol: lxd}
                  docker: {addr: "https://oci.invalid", protocol: oci, public: true}
                """);
        var environment =
                new ClientEnvironment(
                        Map.of(), tree, tree, ClientEnvironment.OperatingSystem.LINUX);
        var lxd = scene(Software.LXD_5_0).image().capabilities();
        var remotes = ImageRemotes.of(FoundRemotes.imageRemotesIn(environment), lxd);

        assertThat(remotes.all())
                .map(ImageRemote::name)
                .containsExactly(
                        "images", "mine", "open", "ubuntu", "ubuntu-daily", "ubuntu-minimal");
        assertThat(remotes.namedIn("images:a"))
                .map(ImageRemote::url)
                .contains(lxd.publicImageServer());
        assertThat(remotes.namedIn("mine:")).contains(remote("https://images.invalid"));
        var noble = remotes.namedIn("ubuntu:").orElseThrow().source("noble");
        assertThat(ImageRemotes.command(noble, new StockCommands(Product.LXD, ""), image -> image))
                .isEqualTo("ubuntu:noble");
    }

    private static Scene scene(Software software) {
        return Scene.of(software, "m1", "m2");
    }

    private ImageRemote remote(String url) {
        return new ImageRemote("mine", url, ImageRemote.SIMPLESTREAMS, server.certificate(), "");
    }

    private RemoteCatalog read() throws IOException {
        return RemoteCatalog.read(remote(server.address()), ProxySettings.NONE, Route.DIRECT);
    }

    private List<Offer> offers(Scene scene, String target, boolean machine) throws IOException {
        var cluster = scene.image();
        return read().offers(cluster, RemoteCatalog.architectures(cluster, target), machine);
    }
}
