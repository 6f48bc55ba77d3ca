package dev.pileus.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.sftp.FileOverwrite;
import dev.pileus.client.sftp.SftpClient;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LockedFile;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An upload overwrites a file in place, and only once its whole content has arrived.
@RealIncus
@RealLxd
@RealPileus
@RealContainers
class FileCallsIT {
    @TempDir private Path here;

    @Test
    void replacesFilesOnIncus(IncusCluster incus) throws IOException {
        replacesFiles(incus);
    }

    @Test
    @RealIncus6
    void replacesFilesOnIncus6(Incus6Cluster incus) throws IOException {
        replacesFiles(incus);
    }

    @Test
    void replacesFilesOnLxd(LxdCluster lxd) throws IOException {
        replacesFiles(lxd);
    }

    @Test
    void replacesFilesOnPileus(PileusCluster pileus) throws IOException {
        replacesFiles(pileus);
    }

    /// The instance is on another member than the one that is asked.
    private void replacesFiles(RealCluster cluster) throws IOException {
        cluster.tidy();
        // two members have no majority without one of them
        boolean canLoseOne = cluster.members().size() > 2;
        var home = canLoseOne && cluster.clusterMember("m2").isLeader() ? "m3" : "m2";
        cluster.launch("web", home);
        shell(
                cluster,
                "mkdir /small; busybox mount -t tmpfs -o size=64k none /small; echo old > /small/note;"
                        + " busybox chown 7:8 /small/note; busybox chmod 640 /small/note");
        var large = Files.write(here.resolve("large"), new byte[1 << 20]);
        var small = Files.writeString(here.resolve("small"), "new");
        try (var client = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            var files = client.instances().files("default", "web");

            assertThatThrownBy(() -> files.upload(large, "/small/note", _ -> {}))
                    .isInstanceOf(ClientException.class);
            assertThatThrownBy(() -> files.upload(large, "/small/other", _ -> {}))
                    .isInstanceOf(ClientException.class);
            assertThat(shell(cluster, "cat /small/note")).isEqualTo("old");
            assertThat(files.list("/small")).containsOnlyKeys("note");

            var fitsOnce = Files.write(here.resolve("once"), new byte[40_000]);
            assertThatThrownBy(() -> files.upload(fitsOnce, "/small/note", _ -> {}))
                    .hasMessageMatching("(?i).*no space left.*");
            assertThat(shell(cluster, "cat /small/note; ls -A /small")).isEqualTo("old\nnote");

            files.upload(small, "/small/note", _ -> {});
            assertThat(shell(cluster, "busybox stat -c '%u:%g %a' /small/note; cat /small/note"))
                    .isEqualTo("7:8 640\nnew");

            shell(cluster, "echo old > /setuid; busybox chmod 4750 /setuid");
            assertThatThrownBy(() -> files.upload(small, "/setuid", _ -> {}))
                    .hasMessageContaining("would lose its setuid");
            assertThat(shell(cluster, "busybox stat -c %a /setuid; cat /setuid"))
                    .isEqualTo("4750\nold");

            shell(cluster, "busybox mkfifo /pipe");
            assertThatThrownBy(() -> files.upload(small, "/pipe", _ -> {}))
                    .hasMessageMatching(".*(not a regular file|Bad file type).*");
            assertThat(shell(cluster, "busybox stat -c %F /pipe")).isEqualTo("fifo");

            keepsTheAclAndTheHardLinks(cluster, files, small);
            finishesWhenCancelledAndReportsABreak(cluster, files);
            overwritesAMountPoint(cluster, files, small);
            tellsOfAFullDisk(cluster, files);
            followsLinksInLinkedFolders(cluster, files);
            hidesWhatIsBeingWritten(cluster, files);
            if (canLoseOne) {
                survivesTheLossOfTheMember(cluster, files, home);
            }
        }
    }

    private static void keepsTheAclAndTheHardLinks(
            RealCluster cluster, FileCalls files, Path content) {
        var locked = new LockedFile(cluster, "web", "/locked").create("old and longer");
        shell(cluster, "busybox ln /locked /twin");

        files.upload(content, "/locked", _ -> {});

        assertThat(locked.readAsGroup()).contains("Permission denied");
        assertThat(shell(cluster, "busybox stat -c '%a %h' /locked; cat /twin"))
                .isEqualTo("660 2\nnew");
    }

    private static void finishesWhenCancelledAndReportsABreak(
            RealCluster cluster, FileCalls files) {
        shell(cluster, "echo old > /cancelled");
        var caller = Thread.currentThread();
        var overwrite =
                new FileOverwrite(
                        "/cancelled",
                        5,
                        () -> {
                            caller.interrupt();
                            return new ByteArrayInputStream("whole".getBytes(UTF_8));
                        });

        overwrite(files, overwrite);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(shell(cluster, "cat /cancelled")).isEqualTo("whole");

        var broken =
                new FileOverwrite(
                        "/cancelled", 1 << 20, () -> new ByteArrayInputStream(new byte[100_000]));
        assertThatThrownBy(() -> overwrite(files, broken))
                .hasMessageContainingAll("only in part", broken.safetyCopy());
    }

    private static void overwrite(FileCalls files, FileOverwrite overwrite) {
        files.overSftp(socket -> {
            try {
                overwrite.run(new SftpClient(socket));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void overwritesAMountPoint(RealCluster cluster, FileCalls files, Path content) {
        shell(
                cluster,
                "echo old > /small/real; : > /small/bound; busybox mount --bind /small/real /small/bound");

        files.upload(content, "/small/bound", _ -> {});

        assertThatThrownBy(() -> files.delete("/small/bound")).isInstanceOf(ClientException.class);
        assertThat(shell(cluster, "cat /small/real")).isEqualTo("new");
        assertThat(files.list("/small")).containsOnlyKeys("bound", "note", "real");
    }

    /// The folder's name is a word of another refusal.
    private void tellsOfAFullDisk(RealCluster cluster, FileCalls files) throws IOException {
        var note = "/small/permissions/note";
        shell(cluster, "mkdir /small/permissions; echo old > " + note);
        for (int size : List.of(100_000, 8 << 20)) {
            var content = Files.write(here.resolve("content"), new byte[size]);
            assertThatThrownBy(() -> files.upload(content, note, _ -> {}))
                    .hasMessageMatching("(?i).*no space left.*");
            assertThat(shell(cluster, "cat " + note)).isEqualTo("old");
        }
    }

    private static void followsLinksInLinkedFolders(RealCluster cluster, FileCalls files) {
        shell(
                cluster,
                "mkdir -p /usr/code/app /usr/share; : > /usr/share/c; busybox ln -s usr/code /code;"
                        + " busybox ln -s ../../share/c /usr/code/app/c");
        assertThat(files.follow("/code/app/c")).isEqualTo("/usr/share/c");
        assertThat(files.realPath("/code/../none")).isEqualTo("/usr/none");
    }

    private void hidesWhatIsBeingWritten(RealCluster cluster, FileCalls files) throws IOException {
        shell(cluster, "mkdir /keys; : > /keys/key; busybox chmod 600 /keys/key");
        var content = Files.write(here.resolve("content"), new byte[16 << 20]);
        var modes = new AtomicReference<>("");
        files.upload(
                content,
                "/keys/key",
                sent -> {
                    if (sent == 15 << 20) {
                        modes.set(shell(cluster, "busybox stat -c %a /keys/.pileus-*"));
                    }
                });
        assertThat(modes).hasValue("600");
    }

    private void survivesTheLossOfTheMember(RealCluster cluster, FileCalls files, String home)
            throws IOException {
        shell(cluster, "echo old > /note");
        var huge = Files.write(here.resolve("huge"), new byte[64 << 20]);
        var killed = new AtomicBoolean();
        LongConsumer kill =
                sent -> {
                    if (sent > 32 << 20 && !killed.getAndSet(true)) {
                        cluster.killDaemon(home);
                    }
                };

        assertThatThrownBy(() -> files.upload(huge, "/note", kill))
                .isInstanceOf(ClientException.class);

        cluster.startDaemon(home);
        cluster.awaitOnline();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(shell(cluster, "cat /note")).isEqualTo("old"));
        files.upload(huge, "/note", _ -> {});
        assertThat(files.stat("/note").orElseThrow().size()).hasValue(Files.size(huge));
    }

    private static String shell(RealCluster cluster, String script) {
        return cluster.client("exec", "web", "--", "sh", "-ec", script);
    }
}
