package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.api.NewImage;
import dev.pileus.client.images.ImageDownloads;
import dev.pileus.client.images.OfferedImage;
import dev.pileus.testkit.ImageProxy;
import dev.pileus.testkit.ImageServer;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.StockClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Images that a server has to fetch from others.
@StockClients
@RealContainers
@RealIncus
class OtherServersImagesIT {
    @TempDir Path folder;
    @TempDir Path elsewhere;
    private LoneServer server;

    @BeforeEach
    void startMember() throws IOException {
        server = LoneServer.start(folder);
    }

    @AfterEach
    void stopMember() {
        server.close();
    }

    @Test
    void copiesAndLaunchesWhatAServerOfTheSameKindHas() throws IOException {
        try (var other = LoneServer.start(elsewhere)) {
            assertThat(other.member.address()).isNotEmpty();
            var token = other.incus("config", "trust", "add", "me", "-q");
            server.incus("remote", "add", "other", token);
            server.incus("image", "delete", "busybox");

            server.incus("launch", "other:busybox", "c1", "-q");
            assertThat(server.status("c1")).isEqualTo("RUNNING");

            server.incus("project", "create", "p");
            server.incus(
                    "image",
                    "copy",
                    "other:busybox",
                    "local:",
                    "--target-project",
                    "p",
                    "--alias",
                    "copied");
            assertThat(server.incus("image", "list", "--project", "p", "-f", "csv", "-c", "l"))
                    .isEqualTo("copied");
            server.refuses("not found", "launch", "other:nothing", "c2");

            other.incus("image", "alias", "create", "open", fingerprint(other));
            other.incus(
                    "query",
                    "-X",
                    "PATCH",
                    "-d",
                    "{\"public\": true}",
                    "/1.0/images/" + fingerprint(other));
            server.incus(
                    "image",
                    "copy",
                    "other:open",
                    "local:",
                    "--auto-update",
                    "--alias",
                    "followed");
            assertThat(server.incus("image", "refresh", "followed")).contains("already up to date");
        }
    }

    private static String fingerprint(LoneServer of) {
        return of.incus("image", "list", "-f", "csv", "-c", "F").strip();
    }

    @Test
    void launchesWhatIncusHas(IncusCluster incus) {
        server.incus("remote", "add", "far", incus.issueTrustToken("pileus"));
        server.incus("image", "delete", "busybox");
        server.incus("launch", "far:" + IncusCluster.IMAGE, "c1", "-q");
        assertThat(server.status("c1")).isEqualTo("RUNNING");
    }

    @Test
    void launchesWhatAServerOfSimplestreamsHas() throws Exception {
        try (var web = new ImageServer(elsewhere)) {
            var streams =
                    web.publish(server.member.stateDir().resolveSibling("busybox.tar"), "bb/1");
            launch("c1", "bb/1", web);
            assertThat(server.status("c1")).isEqualTo("RUNNING");
            assertThat(server.incus("config", "get", "c1", "volatile.base_image"))
                    .isEqualTo(streams);

            assertThat(launch("c2", "bb/2", web)).contains("no container image \"bb/2\"");
            refusesCatalogsThatWouldTakeAllMemory(web);
            assertThat(server.incus("list", "-f", "csv", "-c", "n")).isEqualTo("c1");
            refusesThisHost(web);

            try (var proxy = new ImageProxy(web, "me", "p@ss")) {
                server.incus("image", "delete", streams);
                server.incus("config", "set", "core.proxy_https=http://" + proxy.address());
                assertThat(launch("c3", "bb/1", web)).contains("Failed to fetch the image");
                server.incus(
                        "config", "set", "core.proxy_https=http://me:p%40ss@" + proxy.address());
                launch("c3", "bb/1", web);
                assertThat(server.status("c3")).isEqualTo("RUNNING");

                server.incus("image", "delete", streams);
                server.incus("config", "set", "core.proxy_https=http://" + proxy.address());
                server.incus("config", "set", "core.proxy_ignore_hosts=example.org, 127.0.0.1");
                launch("c4", "bb/1", web);
                assertThat(server.status("c4")).isEqualTo("RUNNING");
            }
        }
    }

    private String launch(String name, String alias, ImageServer web) {
        var source =
                Map.of(
                        "type",
                        "image",
                        "server",
                        web.address(),
                        "protocol",
                        "simplestreams",
                        "alias",
                        alias,
                        "certificate",
                        web.certificate());
        var wanted = Map.of("name", name, "start", true, "source", source);
        var result =
                server.home()
                        .incus(
                                "query",
                                "--wait",
                                "-X",
                                "POST",
                                "-d",
                                Json.mapper().writeValueAsString(wanted),
                                "/1.0/instances")
                        .run();
        return result.output() + result.errors();
    }

    /// A short document may have millions of parts.
    private void refusesCatalogsThatWouldTakeAllMemory(ImageServer web) throws IOException {
        var index = elsewhere.resolve("streams/v1/index.json");
        var good = Files.readString(index);
        Files.writeString(
                index,
                IntStream.range(0, 600_000)
                        .mapToObj("\"%d\":{}"::formatted)
                        .collect(Collectors.joining(",", "{\"index\":{", "}}")));
        assertThat(launch("c2", "bb/2", web)).contains("is not what servers of images send");
        Files.writeString(index, good);
    }

    /// As for clients limited to a project.
    private static void refusesThisHost(ImageServer web) {
        var certificate = web.certificate();
        var source = NewImage.Source.published(web.address(), "simplestreams", certificate, "bb/1");
        assertThatThrownBy(() ->
                        OfferedImage.find(
                                source,
                                List.of("x86_64", "amd64"),
                                new ImageDownloads.Route("", "", false)))
                .hasMessageContaining("not fetched from this host itself");
    }
}
