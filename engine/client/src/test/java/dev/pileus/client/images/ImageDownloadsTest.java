package dev.pileus.client.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.NewImage;
import dev.pileus.client.images.ImageDownloads.Route;
import dev.pileus.testkit.ImageProxy;
import dev.pileus.testkit.ImageServer;
import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.net.Authenticator;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Downloads from an image server on the loopback interface, directly and through a proxy.
class ImageDownloadsTest {
    private static final Route DIRECT = new Route("", "", true);

    @TempDir Path tree;
    @TempDir Path received;
    private ImageServer web;
    private ImageProxy proxy;
    private String fingerprint;

    @BeforeEach
    void start() throws Exception {
        web = new ImageServer(tree);
        proxy = new ImageProxy(web, "me", "p@ss");
        fingerprint = web.publish(Files.writeString(tree.resolve("image"), "content"), "os/1");
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        web.close();
        Authenticator.setDefault(null);
    }

    @Test
    @Slow
    void readsACatalogOfFiftyMegabytes() throws IOException {
        var file = tree.resolve("streams/v1/images.json");
        var parts = Files.readString(file).split("\"versions\":\\{", 2);
        try (var out = Files.newBufferedWriter(file)) {
            out.write(parts[0] + "\"versions\":{");
            var version =
                    """
                    ":{"items":{"m":{"ftype":"lxd.tar.xz","path":"m","size":1,
                    "combined_squashfs_sha256":"%s"},"s":{"ftype":"squashfs","path":"s","size":2}}},
                    """
                            .formatted("0".repeat(64));
            for (int serial = 0; serial < 250_000; serial++) {
                out.write("\"2010" + serial + version);
            }
            out.write(parts[1]);
        }
        assertThat(Files.size(file)).isGreaterThan(50_000_000);
        download(web.address(), DIRECT);
    }

    @Test
    void followsRedirects() throws IOException {
        download(web.address() + "/redirect", DIRECT);
        assertThat(web.requests()).contains("/redirect/all.tar.gz", "/all.tar.gz");
        assertThatThrownBy(() -> download(web.address() + "/redirect".repeat(30), DIRECT))
                .hasMessageEndingWith("redirects too often");
    }

    @ParameterizedTest
    @CsvSource({"http://, CONNECT", "'', CONNECT", "socks5://, SOCKS"})
    void logsInToAProxy(String scheme, String request) throws IOException {
        download(web.address(), new Route(scheme + login(), "", true));
        assertThat(proxy.requests()).containsOnly(request + " " + web.address().substring(8));
    }

    @Test
    void neverBypassesAProxyThatFails() {
        for (var url : new String[] {"me:wrong@" + proxy.address(), "ftp://" + login()}) {
            assertThatThrownBy(() -> download(web.address(), new Route(url, "", true)))
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining("me:");
        }
        assertThat(web.requests()).isEmpty();
    }

    @Test
    void reachesAnExceptionDirectly() throws IOException {
        download(web.address(), new Route(login(), "example.org, 127.0.0.0/8", true, login()));
        assertThat(proxy.requests()).isEmpty();
    }

    @Test
    void keepsRestrictedClientsFromThisHostAlsoThroughAProxy() {
        assertThatThrownBy(() -> download(web.address(), new Route(login(), "", false)))
                .hasMessageContaining("not fetched from this host itself");
        assertThat(proxy.requests()).isEmpty();
    }

    @Test
    void takesFilesFromTheCacheOfAPlainProxyOnlyIfTheirHashIsRight() throws IOException {
        var route = new Route("", "", true, login());
        download(web.address(), route);
        assertThat(proxy.requests())
                .containsExactly("GET " + web.address().replace("https", "http") + "/all.tar.gz");
        assertThat(web.requests()).doesNotContain("/all.tar.gz");

        proxy.corruptCache();
        download(web.address(), route);
        assertThat(web.requests()).contains("/all.tar.gz");
    }

    @Test
    void tellsAFailingServerFromAMissingImage() throws IOException {
        var source = NewImage.Source.published(web.address(), "incus", web.certificate(), "os/1");
        assertThatThrownBy(() -> OfferedImage.find(source, SimpleStreams.names("x86_64"), DIRECT))
                .isInstanceOf(ImageNotOfferedException.class);
        try (var _ = web.outage()) {
            assertThatThrownBy(
                            () -> OfferedImage.find(source, SimpleStreams.names("x86_64"), DIRECT))
                    .isNotInstanceOf(ImageNotOfferedException.class)
                    .hasMessageEndingWith("answers 503");
        }
    }

    @Test
    void findsOnlyContainersByAPrefixOnAServerWithTheRestApi() throws IOException {
        var file = Files.createDirectories(tree.resolve("1.0/images")).resolve("abc");
        var answer = "{\"metadata\": {\"fingerprint\": \"%s\", \"type\": \"%s\"}}";
        var source = NewImage.Source.published(web.address(), "incus", web.certificate(), "abc");

        Files.writeString(file, answer.formatted(fingerprint, "container"));
        assertThat(
                        OfferedImage.find(source, SimpleStreams.names("x86_64"), DIRECT)
                                .isFoundByAlias())
                .isFalse();

        Files.writeString(file, answer.formatted(fingerprint, "virtual-machine"));
        assertThatThrownBy(() -> OfferedImage.find(source, SimpleStreams.names("x86_64"), DIRECT))
                .hasMessageContaining("only for virtual machines");
    }

    private String login() {
        return "me:p%40ss@" + proxy.address();
    }

    /// Downloads the published image, and checks its content.
    private void download(String server, Route route) throws IOException {
        var source = NewImage.Source.published(server, "simplestreams", web.certificate(), "os/1");
        var image =
                OfferedImage.find(
                        source, SimpleStreams.names(System.getProperty("os.arch")), route);
        var file = received.resolve("metadata");
        assertThat(image.fetch(file, received.resolve("rootfs"), _ -> {})).isFalse();
        assertThat(image.fingerprint()).isEqualTo(fingerprint);
        assertThat(file).hasSameBinaryContentAs(tree.resolve("all.tar.gz"));
    }
}
