package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.StockClients;
import dev.pileus.testkit.StockHome;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/// Starts on the state directory that a release wrote with [#main].
@DefaultRun
@StockClients
@RealContainers
class ReleasedStateIT {
    private static final Path FOLDER = Path.of("src/test/resources/released/fde26e25");
    private static final String VOLUME = "/1.0/storage-pools/data/volumes/custom/files";
    private static final List<String> OBJECTS =
            List.of(
                    "/1.0",
                    "/1.0/certificates?recursion=1",
                    "/1.0/images?recursion=1",
                    "/1.0/images/aliases/kept",
                    "/1.0/instances/c1",
                    "/1.0/instances/c1/snapshots/before",
                    "/1.0/networks/keptbr0",
                    "/1.0/profiles/web",
                    "/1.0/projects/team",
                    "/1.0/storage-pools/data",
                    VOLUME,
                    VOLUME + "/snapshots/before");

    /// The fields that are stored; a build may compute the others differently.
    private static final List<String> STORED =
            List.of(
                    "name",
                    "description",
                    "config",
                    "devices",
                    "profiles",
                    "driver",
                    "fingerprint",
                    "certificate",
                    "aliases",
                    "target",
                    "properties",
                    "created_at");

    @Test
    void keepsEveryObjectAndItsFiles(@TempDir Path folder) throws IOException {
        Command.of("tar", "-xf", FOLDER.resolve("state.tar.gz").toString(), "-C", folder.toString())
                .output();

        try (var member = new IsolatedDaemon(folder)) {
            member.awaitReady();
            assertThat(objects(member).toPrettyString())
                    .isEqualTo(
                            Json.mapper()
                                    .readTree(FOLDER.resolve("objects.json"))
                                    .toPrettyString());
            assertThat(incus(member, "file pull c1/note -")).isEqualTo("changed");

            incus(member, "snapshot restore c1 before");
            incus(member, "init kept c2 -s data -p web");

            assertThat(incus(member, "file pull c1/note -")).isEqualTo("original");
            assertThat(incus(member, "file pull c2/note -")).isEqualTo("original");
        }
    }

    /// Writes a state directory without its keys, and the objects in it, to the given folder.
    static void main(String[] arguments) throws IOException {
        var target = Files.createDirectories(Path.of(arguments[0]));
        var folder = Files.createTempDirectory("released");
        try (var member = new IsolatedDaemon(folder)) {
            member.awaitReady();
            furnish(member, folder);
            Files.writeString(
                    target.resolve("objects.json"), objects(member).toPrettyString() + "\n");
        }
        Command.of(
                        "tar",
                        "-czf",
                        target.resolve("state.tar.gz").toString(),
                        "--numeric-owner",
                        "--exclude=*.key",
                        "--exclude=*.crt",
                        "--exclude=state/scratch",
                        "-C",
                        folder.toString(),
                        "state")
                .output();
    }

    private static void furnish(IsolatedDaemon member, Path folder) throws IOException {
        var note =
                Files.writeString(
                        Files.createDirectory(folder.resolve("rootfs")).resolve("note"),
                        "original");
        Files.writeString(
                folder.resolve("metadata.yaml"),
                "architecture: x86_64\ncreation_date: 1700000000\n");
        var image = folder.resolve("image.tar");
        Command.of(
                        "tar",
                        "-cf",
                        image.toString(),
                        "-C",
                        folder.toString(),
                        "metadata.yaml",
                        "rootfs")
                .output();
        var certificate =
                Files.writeString(
                        folder.resolve("admin.crt"),
                        PemCertificates.text(TestMember.newIdentity("admin").chain()));
        incus(member, "config set user.note=kept");
        incus(member, "config trust add-certificate " + certificate);
        incus(member, "project create team -c limits.instances=3");
        incus(member, "storage create data dir");
        incus(member, "storage volume create data files");
        incus(member, "network create keptbr0 ipv4.address=none ipv6.address=none");
        incus(member, "profile create web");
        incus(member, "profile set web security.privileged=true");
        incus(member, "image import " + image + " --alias kept");
        incus(member, "init kept c1 -s data -p web");
        incus(member, "storage volume attach data files c1 files /mnt");
        incus(member, "snapshot create c1 before");
        incus(member, "query --wait -X POST " + VOLUME + "/snapshots -d {\"name\":\"before\"}");
        incus(member, "file push " + Files.writeString(note, "changed") + " c1/note");
    }

    private static ObjectNode objects(IsolatedDaemon member) {
        var objects = Json.mapper().createObjectNode();
        for (var path : OBJECTS) {
            var answer = Json.mapper().readTree(incus(member, "query " + path));
            objects.set(
                    path,
                    ((ObjectNode) (answer.isArray() ? answer.required(0) : answer)).retain(STORED));
        }
        return objects;
    }

    private static String incus(IsolatedDaemon member, String words) {
        return member.home.incus(words.split(" ", -1)).output();
    }

    /// A daemon with mounts, links and a host name of its own. It sees the test's folder at a fixed
    /// path, since a pool stores the absolute path of its directory.
    private static final class IsolatedDaemon implements AutoCloseable {
        private static final Duration TIMEOUT = Duration.ofMinutes(2);
        private static final String START =
                """
                mount --bind "$0" /var/local
                mount -t sysfs -o ro none /sys
                hostname m1
                exec "$@" --state-dir /var/local/state
                """;

        private final Process process;
        private final StockHome home;
        private final Path log;

        IsolatedDaemon(Path folder) throws IOException {
            home = new StockHome(folder.resolve("home"), folder.resolve("state"));
            log = folder.resolve("log");
            process =
                    new ProcessBuilder(
                                    "unshare",
                                    "--mount",
                                    "--net",
                                    "--uts",
                                    "sh",
                                    "-ec",
                                    START,
                                    folder.toString(),
                                    ProcessHandle.current().info().command().orElseThrow(),
                                    "--enable-native-access=ALL-UNNAMED",
                                    "-XX:+UseSerialGC",
                                    "-XX:TieredStopAtLevel=1",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    DaemonMain.class.getName())
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile())
                            .start();
        }

        void awaitReady() throws IOException {
            await().atMost(TIMEOUT)
                    .until(() ->
                            !process.isAlive()
                                    || home.incus("query", "/internal/ready").run().exitCode()
                                            == 0);
            assertThat(process.isAlive())
                    .as("running; its log: %s", Files.readString(log))
                    .isTrue();
        }

        @Override
        public void close() {
            process.destroy();
            await().atMost(TIMEOUT).until(() -> !process.isAlive());
        }
    }
}
