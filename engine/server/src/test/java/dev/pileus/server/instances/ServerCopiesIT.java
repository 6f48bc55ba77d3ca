package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.StockHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Copies and moves between two standalone servers: `a`, and its remote `b`.
@RealPileus
@RealContainers
class ServerCopiesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int MEBIBYTE = 1 << 20;

    @TempDir Path first;
    @TempDir Path second;
    private LoneServer a;
    private LoneServer b;

    @BeforeEach
    void startServers() throws IOException {
        a = LoneServer.start(first);
        b = LoneServer.start(second);
        a.member.address();
        b.member.address();
        a.incus("remote", "add", "b", b.incus("config", "trust", "add", "a", "-q"));
        a.incus("create", "busybox", "c1", "-c", "user.a=1");
    }

    @AfterEach
    void stopServers() {
        a.close();
        b.close();
    }

    @Test
    void copiesAndMovesInstancesInEveryMode() throws IOException {
        Files.writeString(a.rootfs("c1").resolve("gone"), "old");
        a.incus("snapshot", "create", "c1", "first");
        Files.delete(a.rootfs("c1").resolve("gone"));
        var files = Guests.census(a.rootfs("c1"));
        var identity = a.incus("config", "get", "c1", "volatile.uuid");

        for (var mode : List.of("pull", "push", "relay")) {
            a.incus("copy", "c1", "b:" + mode, "--mode", mode, "-c", "user.b=2");
            assertThat(Guests.census(b.rootfs(mode))).isEqualTo(files);
            assertThat(b.incus("config", "show", mode))
                    .contains("user.a", "user.b")
                    .doesNotContain(identity);
            assertThat(b.incus("snapshot", "list", mode, "-f", "csv")).startsWith("first,");
        }
        b.incus("snapshot", "restore", "pull", "first");
        assertThat(b.rootfs("pull").resolve("gone")).hasContent("old");
        assertThat(b.incus("config", "show", "pull")).doesNotContain(identity);
        a.lxc("remote", "add", "b", b.incus("config", "trust", "add", "lxc", "-q"));
        a.lxc("copy", "c1/first", "b:then");
        assertThat(b.rootfs("then").resolve("gone")).hasContent("old");

        b.incus("storage", "create", "other", "dir");
        b.incus("project", "create", "web", "-c", "features.profiles=false");
        a.incus("copy", "c1", "b:", "--instance-only", "-s", "other", "--target-project", "web");
        assertThat(b.incus("list", "--project", "web", "-f", "csv", "-c", "nSb"))
                .isEqualTo("c1,0,other");

        a.refuses("already exists", "move", "c1", "b:push", "--mode", "push");
        a.incus("start", "c1");
        a.refuses("stop the instance", "move", "c1", "b:");
        a.refuses("must be stopped", "move", "c1", "b:", "--stateless");
        a.incus("copy", "c1", "b:running", "--stateless");
        a.incus("stop", "-f", "c1");
        a.incus("move", "c1", "b:");
        assertThat(CopyCalls.containers(a.member.stateDir())).isEmpty();
        assertThat(b.incus("config", "get", "c1", "volatile.uuid")).isEqualTo(identity);
        b.incus("start", "c1");
        assertThat(b.incus("exec", "c1", "--", "echo", "here")).isEqualTo("here");
        b.incus("stop", "-f", "c1");
    }

    @Test
    void copiesRefreshesAndMovesVolumes() throws IOException {
        a.incus("storage", "volume", "create", "default", "v", "user.a=1");
        Files.writeString(volume(a, "v").resolve("note"), "old");
        a.incus("storage", "volume", "snapshot", "create", "default", "v", "first");
        Files.writeString(volume(a, "v").resolve("note"), "new");

        for (var mode : List.of("pull", "push", "relay")) {
            a.incus("storage", "volume", "copy", "default/v", "b:default/" + mode, "--mode", mode);
            assertThat(Guests.census(volume(b, mode))).isEqualTo(Guests.census(volume(a, "v")));
            assertThat(snapshots(mode)).containsExactly("first");
        }
        a.incus("storage", "volume", "copy", "default/v/first", "b:default/then");
        assertThat(volume(b, "then").resolve("note")).hasContent("old");
        a.incus("storage", "volume", "copy", "default/v", "b:default/alone", "--volume-only");
        assertThat(snapshots("alone")).isEmpty();

        a.incus("storage", "volume", "snapshot", "delete", "default", "v", "first");
        a.incus("storage", "volume", "snapshot", "create", "default", "v", "second");
        Files.writeString(volume(a, "v").resolve("note"), "newest");
        a.incus("storage", "volume", "copy", "default/v", "b:default/pull", "--refresh");
        a.incus(
                "storage",
                "volume",
                "copy",
                "default/v",
                "b:default/push",
                "--refresh",
                "--volume-only");
        assertThat(snapshots("pull")).containsExactly("second");
        assertThat(snapshots("push")).containsExactly("first");
        assertThat(volume(b, "pull").resolve("note")).hasContent("newest");
        assertThat(volume(b, "push").resolve("note")).hasContent("newest");

        a.incus("storage", "volume", "move", "default/v", "b:default/v");
        assertThat(volume(a, "v")).doesNotExist();
        assertThat(b.incus("storage", "volume", "get", "default", "v", "user.a")).isEqualTo("1");
    }

    @Test
    void refreshesByDifferencesAndSurvivesABrokenConnection() throws IOException {
        Files.writeString(a.rootfs("c1").resolve("big"), "o".repeat(16 * MEBIBYTE));
        a.incus("snapshot", "create", "c1", "first");
        breakPull(false);
        assertThat(b.incus("list", "-f", "csv")).isEmpty();
        assertThat(CopyCalls.containers(b.member.stateDir())).isEmpty();

        a.incus("copy", "c1", "b:", "--refresh");
        a.incus("snapshot", "create", "c1", "second");
        Files.writeString(a.rootfs("c1").resolve("note"), "text");
        try (var proxy = new MeteredProxy(a.member.address(), Long.MAX_VALUE)) {
            assertThat(error(pull(proxy.address(), true))).isEmpty();
            assertThat(proxy.returned()).isLessThan(MEBIBYTE);
        }
        var files = Guests.census(a.rootfs("c1"));
        assertThat(Guests.census(b.rootfs("c1"))).isEqualTo(files);

        a.incus("snapshot", "delete", "c1", "first");
        Files.writeString(a.rootfs("c1").resolve("big"), "x".repeat(16 * MEBIBYTE));
        breakPull(true);
        assertThat(Guests.census(b.rootfs("c1"))).isEqualTo(files);
        assertThat(b.incus("snapshot", "list", "c1", "-f", "csv")).contains("first,", "second,");
        assertThat(CopyCalls.containers(b.member.stateDir())).containsExactly("c1");

        a.incus("copy", "c1", "b:", "--refresh", "--mode", "relay");
        assertThat(Guests.census(b.rootfs("c1"))).isEqualTo(Guests.census(a.rootfs("c1")));
        assertThat(b.incus("snapshot", "list", "c1", "-f", "csv"))
                .startsWith("second,")
                .hasLineCount(1);
    }

    @Test
    void requiresTheCertificateAndAnUnusedSecret() {
        var source = CopyCalls.offer(a, "c1", a.member.address());
        var secret =
                ((JsonNode) Objects.requireNonNull(source.get("secrets")))
                        .path("control")
                        .stringValue();
        assertThat(a.incus("query", "/1.0/operations?recursion=1"))
                .contains("Migrating instance")
                .doesNotContain(secret);

        var misled = new TreeMap<>(source);
        misled.put("certificate", CopyCalls.certificate(b));
        assertThat(error(create("c1", misled))).contains("expected certificate");
        var guessed = new TreeMap<>(source);
        guessed.put("secrets", Map.of("control", "0", "fs", "1"));
        assertThat(error(create("c1", guessed))).contains("does not accept the secret");

        assertThat(error(create("c1", source))).isEmpty();
        assertThat(error(create("c2", source))).contains("does not accept the secret");
        assertThat(b.incus("list", "-f", "csv", "-c", "n")).isEqualTo("c1");
    }

    @Test
    void keepsToTheRestrictionsOfProjectsAndClients() {
        b.incus(
                "project",
                "create",
                "web",
                "-c",
                "features.profiles=false",
                "-c",
                "restricted=true");
        var token =
                b.incus(
                        "config",
                        "trust",
                        "add",
                        "guest",
                        "-q",
                        "--restricted",
                        "--projects",
                        "web");
        var guest = new StockHome(first.resolve("guest"), a.member.stateDir());
        guest.incus("remote", "add", "b", token, "--project", "web").output();

        assertThat(
                        guest.incus(
                                        "copy",
                                        "c1",
                                        "b:",
                                        "--target-project",
                                        "default",
                                        "--mode",
                                        "relay")
                                .run()
                                .errors())
                .contains("not authorized");
        assertThat(guest.incus("copy", "c1", "b:").run().errors()).contains("its own host");
        guest.incus("copy", "c1", "b:", "--mode", "push").output();

        a.refuses(
                "rivileged",
                "copy",
                "c1",
                "b:c2",
                "--target-project",
                "web",
                "-c",
                "security.privileged=true");
        a.incus("snapshot", "create", "c1", "first");
        a.refuses("allow for snapshot creation", "copy", "c1", "b:c2", "--target-project", "web");
        a.refuses(
                "allow for snapshot creation",
                "copy",
                "c1",
                "b:",
                "--target-project",
                "web",
                "--refresh");
        b.incus("project", "set", "web", "restricted.images.servers=images.example.org");
        a.refuses(
                "does not allow the image server", "copy", "c1", "b:c2", "--target-project", "web");
        assertThat(b.incus("list", "--all-projects", "-f", "csv", "-c", "enS"))
                .isEqualTo("web,c1,0");
    }

    /// Breaks the connection of a pull half way, and waits until both servers have given up.
    private void breakPull(boolean refresh) throws IOException {
        var files = Guests.census(a.rootfs("c1"));
        try (var proxy = new MeteredProxy(a.member.address(), 4 * MEBIBYTE)) {
            var operation = pull(proxy.address(), refresh);
            await().atMost(TIMEOUT).until(proxy::isHolding);
            proxy.cut();
            assertThat(error(operation)).contains("connection to the other server was lost");
        }
        await().atMost(TIMEOUT).until(() -> !a.incus("operation", "list").contains("RUNNING"));
        assertThat(Guests.census(a.rootfs("c1"))).isEqualTo(files);
    }

    private String pull(String address, boolean refresh) {
        var source = CopyCalls.offer(a, "c1", address);
        source.put("refresh", refresh);
        return create("c1", source);
    }

    /// Starts the creation of an instance on `b`, and returns the ID of its operation.
    private String create(String name, Map<String, Object> source) {
        var answer =
                b.incus(
                        "query",
                        "-X",
                        "POST",
                        "-d",
                        CopyCalls.creation(name, source),
                        "/1.0/instances");
        return CopyCalls.read(answer).path("id").stringValue();
    }

    private String error(String operation) {
        var result = b.home().incus("query", "/1.0/operations/" + operation + "/wait").run();
        return result.exitCode() == 0
                ? CopyCalls.read(result.output()).path("err").stringValue()
                : result.errors();
    }

    private List<String> snapshots(String volume) {
        return b.incus(
                        "storage",
                        "volume",
                        "snapshot",
                        "list",
                        "default",
                        volume,
                        "-f",
                        "csv",
                        "-c",
                        "n")
                .lines()
                .toList();
    }

    private static Path volume(LoneServer server, String name) {
        return server.member.stateDir().resolve("storage-pools/default/custom/default_" + name);
    }
}
