package dev.pileus.model.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.Product;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.RaftMembers.Holder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a member's disk tells, and the commands for it.
class RaftMembersTest {
    /// As `incus admin cluster show` writes it.
    private static final String SHOWN =
            """
            # Latest dqlite segment ID: 1234

            members:
              - id: 1
                name: m1
                address: 10.0.0.1:8443
                role: voter
              - id: 2
                name: m2
                address: 10.0.0.2:8443
                role: stand-by
            """;

    @Test
    void readsWhoHoldsTheDatabase() {
        var raft = RaftMembers.parse("Warning: [10.0.0.1]: 'new\n" + SHOWN);

        assertThat(raft.newest()).isEqualTo("1234");
        assertThat(raft.holders())
                .containsExactly(
                        new Holder("m1", "10.0.0.1:8443", "voter"),
                        new Holder("m2", "10.0.0.2:8443", "stand-by"));
    }

    @Test
    void membersCanTakeEachOthersAddresses() {
        var raft = RaftMembers.parse(SHOWN);

        var moved = raft.moved(Map.of("m1", "10.0.0.2:8443", "m2", "10.0.0.1:8443"));

        assertThat(RaftMembers.parse(moved).holders())
                .extracting(Holder::name, Holder::address)
                .containsExactly(tuple("m1", "10.0.0.2:8443"), tuple("m2", "10.0.0.1:8443"));
        assertThat(raft.moved(Map.of())).isEqualTo(SHOWN.substring(SHOWN.indexOf("members:")));
    }

    @Test
    void readsTheNewestEntryOfIncus7() {
        assertThat(RaftMembers.parse(SHOWN.replace("dqlite", "cowsql")).newest()).isEqualTo("1234");
    }

    @Test
    void movesFromAndToIpv6AndKeepsNamesAsText() {
        var raft =
                RaftMembers.parse(
                        """
                        members:
                        - {id: 18446744073709551615, name: "010", address: '[fd00::a]:8443', role: voter}
                        - {id: 2, name: "no", address: "10.0.0.2:8443", role: spare}
                        """);

        var moved = raft.moved(Map.of("010", "10.0.0.1:8443", "no", "[fd00::b]:8443"));

        assertThat(moved).contains("id: 18446744073709551615", "'010'", "'no'", "'[fd00::b]:8443'");
        assertThat(RaftMembers.parse(moved).holders())
                .containsExactly(
                        new Holder("010", "10.0.0.1:8443", "voter"),
                        new Holder("no", "[fd00::b]:8443", "spare"));
    }

    @Test
    void anErrorIsNoSuchText() {
        assertThatThrownBy(() -> RaftMembers.parse("Error: not: a: cluster"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> RaftMembers.parse(""))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theDiskCountsOnlyWhereTheClusterHasToldNothing() {
        var raft = RaftMembers.parse(SHOWN);

        assertThat(DatabaseMember.of(ClusterImage.nothing(), raft))
                .extracting(DatabaseMember::url, DatabaseMember::isVoter)
                .containsExactly(
                        tuple("https://10.0.0.1:8443", true),
                        tuple("https://10.0.0.2:8443", false));
        assertThat(DatabaseMember.of(Scene.of(Software.LXD_5_0, "a").image(), raft))
                .extracting(DatabaseMember::name)
                .containsExactly("a");
    }

    @Test
    void commandsAreReadyForAShell() {
        var incus = AdminCommands.usual(Product.INCUS).in("/srv/my incus");
        var pileus = AdminCommands.usual(Product.PILEUS);

        assertThat(incus.show()).isEqualTo("INCUS_DIR='/srv/my incus' incus admin cluster show");
        assertThat(AdminCommands.usual(Product.LXD).recover())
                .isEqualTo(
                        "echo yes | LXD_DIR=/var/snap/lxd/common/lxd lxd cluster"
                                + " recover-from-quorum-loss");
        assertThat(pileus.removeRaftNode("10.0.0.2:8443"))
                .isEqualTo(
                        "echo yes | pileus-engine cluster remove-raft-node 10.0.0.2:8443"
                                + " --state-dir /var/lib/pileus/engine");
    }

    @Test
    void raftMayWriteWhileTheDatabaseIsCopied(@TempDir Path directory) throws Exception {
        var commands = AdminCommands.usual(Product.INCUS).in(directory.toString());
        var segment = Files.createDirectory(directory.resolve("database")).resolve("open-1");
        Files.write(segment, new byte[8 << 20]);
        var copied = new AtomicBoolean();
        var raft =
                Thread.ofPlatform()
                        .start(() -> {
                            while (!copied.get()) {
                                append(segment);
                            }
                        });
        try {
            assertThat(exitStatus(commands.backUp("stopped.tar.gz"))).isEqualTo(1);
            assertThat(exitStatus(commands.backUpRunning("running.tar.gz"))).isZero();
        } finally {
            copied.set(true);
            raft.join();
        }
    }

    private static void append(Path file) {
        try {
            Files.write(file, new byte[64], StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int exitStatus(String command) throws Exception {
        return new ProcessBuilder("sh", "-c", command).inheritIO().start().waitFor();
    }
}
