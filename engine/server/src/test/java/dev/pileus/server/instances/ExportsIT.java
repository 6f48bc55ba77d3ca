package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exports, imports and stored backups in a cluster, by the stock client.
@RealPileus
@RealContainers
class ExportsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String BACKUPS = "/1.0/instances/c1/backups";

    @TempDir Path folder;
    private final PileusCluster cluster;
    private final Guests guests;

    ExportsIT(PileusCluster cluster) {
        this.cluster = cluster;
        this.guests = new Guests(cluster);
    }

    @Test
    void importsWhatItExportedThroughOtherMembers() throws IOException {
        guests.create("c1", "m2", "-c", "user.a=1");
        cluster.client("config", "device", "add", "c1", "eth0", "nic", "nictype=p2p");
        Files.writeString(guests.rootfs("m2", "c1").resolve("gone"), "old");
        cluster.client("snapshot", "create", "c1", "first,日本");
        Files.delete(guests.rootfs("m2", "c1").resolve("gone"));
        cluster.client("start", "c1");
        var address = cluster.client("config", "get", "c1", "volatile.eth0.hwaddr");
        var whole = export("whole", "--optimized-storage");
        var alone = export("alone", "--instance-only", "--compression=none");
        var files = Guests.census(guests.rootfs("m2", "c1"));

        refuses("already exists", "import", whole);
        cluster.clientAt(
                "m3",
                "import",
                whole,
                "c2",
                "-c",
                "user.a=",
                "-c",
                "user.b=日本",
                "-d",
                "eth0,mtu=1400");

        assertThat(guests.location("c2")).isEqualTo("m3");
        assertThat(Guests.census(guests.rootfs("m3", "c2"))).isEqualTo(files);
        assertThat(guests.snapshots("m3", "c2").resolve("first,日本/rootfs/gone")).hasContent("old");
        assertThat(cluster.client("config", "show", "c2"))
                .contains("user.b: 日本", "mtu: \"1400\"", "volatile.eth0.hwaddr")
                .doesNotContain("user.a", address, "apply_template");

        cluster.client("delete", "-f", "c1");
        assertThat(upload(alone, "?target=m3")).contains("\"status\": \"Success\"");
        assertThat(guests.location("c1")).isEqualTo("m3");
        assertThat(cluster.client("config", "get", "c1", "volatile.eth0.hwaddr"))
                .isEqualTo(address);
        assertThat(cluster.client("snapshot", "list", "c1", "-f", "csv")).isEmpty();
        cluster.client("start", "c1");
        assertThat(stored()).isEmpty();
    }

    @Test
    void importsVolumesOnTheTargetedMember() throws IOException {
        var file = folder.resolve("v1.tar.gz").toString();
        cluster.client("storage", "volume", "create", "default", "v1", "--target", "m2");
        Files.writeString(volume("m2", "v1").resolve("note"), "text");
        cluster.client("storage", "volume", "snapshot", "create", "default", "v1", "first");
        cluster.client(
                "storage",
                "volume",
                "export",
                "default",
                "v1",
                file,
                "--volume-only",
                "--target",
                "m2");

        cluster.client("storage", "volume", "import", "default", file, "v2", "--target", "m3");

        assertThat(Guests.census(volume("m3", "v2"))).isEqualTo(Guests.census(volume("m2", "v1")));
        assertThat(
                        cluster.client(
                                "storage",
                                "volume",
                                "snapshot",
                                "list",
                                "default",
                                "v2",
                                "-f",
                                "csv"))
                .isEmpty();
        refuses("already exists", "storage", "volume", "import", "default", file, "--target", "m2");
        refuses("use \"incus storage volume import\"", "import", file);
        refuses(
                "Invalid storage volume name",
                "storage",
                "volume",
                "import",
                "default",
                file,
                ".incoming.1");
    }

    @Test
    void storedBackupsFollowTheirInstanceAndGoWithIt() {
        guests.create("c1", "m2");
        post(BACKUPS, "{\"instance_only\": true}");
        post(BACKUPS, "{\"name\": \"late\", \"expires_at\": \"2020-01-01T00:00:00Z\"}");
        refuses("already exists", "query", "-X", "POST", "-d", "{\"name\": \"backup0\"}", BACKUPS);
        refuses(
                "slashes",
                "query",
                "-X",
                "POST",
                "-d",
                "{\"name\": \"../x\"}",
                BACKUPS + "/backup0");
        post(BACKUPS + "/backup0", "{\"name\": \"kept\"}");
        await().atMost(TIMEOUT).until(() -> stored().size() == 1);

        cluster.client("move", "c1", "--target", "m3");
        cluster.client("rename", "c1", "c2");

        assertThat(cluster.client("query", "/1.0/instances/c2/backups?recursion=1"))
                .contains("\"name\": \"kept\"", "\"instance_only\": true")
                .doesNotContain("late");
        assertThat(cluster.client("info", "c2")).contains("Backups:", "kept");
        var fetched = folder.resolve("fetched");
        curl("-o", fetched.toString(), "http://localhost/1.0/instances/c2/backups/kept/export");
        assertThat(fetched).hasSameBinaryContentAs(stored().getFirst());
        refuses("backups: c2/kept", "cluster", "remove", "m2");

        cluster.client("delete", "c2");
        await().atMost(TIMEOUT).until(() -> stored().isEmpty());
    }

    @Test
    void obeysTheRulesOfTheProject() {
        guests.create("c1", "m1", "-c", "security.privileged=true");
        cluster.client("snapshot", "create", "c1");
        var file = export("c1");
        cluster.client("cluster", "group", "create", "far");
        cluster.client("cluster", "group", "add", "m3", "far");
        cluster.client(
                "project",
                "create",
                "p",
                "-c",
                "restricted=true",
                "-c",
                "restricted.cluster.groups=far",
                "-c",
                "limits.instances=1");

        refuses("snapshot creation", "import", file, "--project", "p");
        cluster.client("project", "set", "p", "restricted.snapshots=allow");
        refuses("Privileged containers are forbidden", "import", file, "--project", "p");
        cluster.client("import", file, "--project", "p", "-c", "security.privileged=");

        assertThat(cluster.client("list", "--project", "p", "-f", "csv", "-c", "nLS"))
                .isEqualTo("c1,m3,1");
        refuses(
                "maximum number of instances",
                "import",
                file,
                "c2",
                "--project",
                "p",
                "-c",
                "security.privileged=");
        refuses(
                "backup creation",
                "export",
                "c1",
                folder.resolve("no").toString(),
                "--project",
                "p");
        cluster.client(
                "project",
                "set",
                "p",
                "restricted.backups=allow",
                "backups.compression_algorithm=none");
        assertThat(Command.of("head", "-c", "17", export("plain", "--project", "p")).output())
                .isEqualTo("backup/index.yaml");
        cluster.client("cluster", "group", "remove", "m3", "far");
    }

    @Test
    void leavesNothingOfAnImportThatFails() throws IOException {
        guests.create("c1", "m1");
        var file = export("c1");
        var cut = folder.resolve("cut");
        var bytes = Files.readAllBytes(Path.of(file));
        Files.write(cut, Arrays.copyOf(bytes, bytes.length / 2));
        var small = Files.createDirectory(cluster.root().resolve("small"));

        refuses("damaged or cut off", "import", cut.toString(), "c2");
        refuses("Invalid instance name", "import", file, "c_2");
        refuses("--config KEY=", "import", file, "c2", "-c", "raw.apparmor=x");
        refuses(
                "not supported",
                "export",
                "c1",
                folder.resolve("no").toString(),
                "--compression=lz4");
        Command.of("mount", "-t", "tmpfs", "-o", "size=256k", "tmpfs", small.toString()).output();
        try {
            for (var member : List.of("m1", "m2", "m3")) {
                var source = member.equals("m1") ? small.toString() : "";
                cluster.client(
                        "storage", "create", "tiny", "dir", "source=" + source, "--target", member);
            }
            cluster.client("storage", "create", "tiny", "dir");
            refuses("No space left", "import", file, "c2", "--storage", "tiny");
            assertThat(small.resolve("containers")).isEmptyDirectory();
            cluster.client("storage", "delete", "tiny");
        } finally {
            Command.of("umount", "--lazy", small.toString()).output();
        }
        assertThat(guests.list()).containsExactly("c1,STOPPED,m1");
        assertThat(stored()).isEmpty();
    }

    @Test
    void leavesNothingOfAnImportWhoseDaemonIsKilled() throws IOException {
        guests.create("c1", "m1");
        guests.load("m1", "c1", 64);
        for (var i = 0; i < 4; i++) {
            cluster.client("snapshot", "create", "c1");
        }
        var file = export("c1", "--compression=gzip -1");
        var containers = guests.folder("m3", "");
        curl(
                "-H",
                "Content-Type: application/octet-stream",
                "-H",
                "X-Incus-name: c2",
                "--data-binary",
                "@" + file,
                "http://localhost/1.0/instances?target=m3");
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> !names(containers).isEmpty());

        cluster.killDaemon("m3");
        cluster.startDaemon("m3");
        cluster.awaitOnline();

        // on a stalled host the import may have ended before the kill
        await().atMost(TIMEOUT)
                .untilAsserted(() -> {
                    var isWhole =
                            guests.list().contains("c2,STOPPED,m3")
                                    && names(guests.snapshots("m3", "c2")).size() == 4;
                    assertThat(guests.list()).hasSize(isWhole ? 2 : 1);
                    assertThat(names(containers)).isEqualTo(isWhole ? List.of("c2") : List.of());
                    assertThat(names(guests.snapshots("m3", ""))).isEqualTo(names(containers));
                    assertThat(stored()).isEmpty();
                });
    }

    private String export(String name, String... options) {
        var file = folder.resolve(name).toString();
        cluster.client(
                Stream.concat(Stream.of("export", "c1", file, "-q"), Stream.of(options))
                        .toArray(String[]::new));
        return file;
    }

    /// Imports by the API, since the client has no `--target`, and returns the ended operation.
    private String upload(String file, String query) {
        var answer =
                curl(
                        "-H",
                        "Content-Type: application/octet-stream",
                        "--data-binary",
                        "@" + file,
                        "http://localhost/1.0/instances" + query);
        return cluster.client(
                "query", Json.mapper().readTree(answer).path("operation").stringValue() + "/wait");
    }

    private String curl(String... arguments) {
        var command =
                Stream.of(
                        "curl",
                        "-sS",
                        "--fail-with-body",
                        "--unix-socket",
                        cluster.socket("m1").toString());
        return Command.of(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new))
                .output();
    }

    private void post(String path, String body) {
        cluster.client("query", "--wait", "-X", "POST", "-d", body, path);
    }

    private void refuses(String text, String... arguments) {
        assertThatThrownBy(() -> cluster.client(arguments))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(text);
    }

    private Path volume(String member, String name) {
        return cluster.member(member)
                .stateDir()
                .resolve("storage-pools/default/custom/default_" + name);
    }

    /// Returns the stored backups and uploads of all members.
    private List<Path> stored() {
        return cluster.members().stream()
                .map(member -> member.stateDir().resolve("backups"))
                .flatMap(backups -> names(backups).stream().map(backups::resolve))
                .toList();
    }

    private static List<String> names(Path directory) {
        return List.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]));
    }
}
