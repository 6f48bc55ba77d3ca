package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/// Saves connections to real clusters, and runs `pileus copy` from `a` to `b`.
record SavedClusters(Path home, Path archives) {
    /// Saves a connection unless there is one, and returns whether it is new.
    boolean connect(String name, RealCluster cluster, String... route) throws IOException {
        var address = "https://" + cluster.member("m1").hostAndPort();
        if (ConnectionBook.in(home).at(Endpoint.parse(address)).isPresent()) {
            return false;
        }
        var token = cluster.issueTrustToken("cli");
        run(0, join(route, "maintain", "versions", "--connect", address, "--token", token));
        var book = ConnectionBook.in(home);
        book.remove(name);
        book.rename(book.at(Endpoint.parse(address)).orElseThrow().name(), name);
        return true;
    }

    String copy(int status, String original, String... options) {
        return run(
                status,
                join(
                        options,
                        "copy",
                        original,
                        "--connect=a",
                        "--to=b",
                        "--yes",
                        "--temp-dir=" + archives));
    }

    String run(int status, String... arguments) {
        var result = InProcessCommand.in(home).run(arguments);
        assertThat(result.status()).as("%s", result).isEqualTo(status);
        return result.out() + result.err();
    }

    static Instance instance(RealCluster cluster, String name) {
        return Json.mapper()
                .readValue(cluster.client("query", "/1.0/instances/" + name), Instance.class);
    }

    /// Waits until the init of `web` catches SIGPWR; it would miss an earlier shutdown.
    static void awaitBoot(RealCluster cluster) {
        await("the init of web")
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .untilAsserted(() ->
                        assertThat(
                                        cluster.client(
                                                "exec",
                                                "web",
                                                "--",
                                                "busybox",
                                                "cat",
                                                "/proc/1/status"))
                                .containsPattern("SigCgt:\\s\\w{8}[2367abef]"));
    }

    private static String[] join(String[] last, String... first) {
        return Stream.concat(Stream.of(first), Stream.of(last)).toArray(String[]::new);
    }
}
