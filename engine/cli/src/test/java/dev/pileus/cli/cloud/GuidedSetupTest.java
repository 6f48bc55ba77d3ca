package dev.pileus.cli.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport.Disk.State;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.cloud.plan.FakeHost;
import dev.pileus.cloud.plan.FakeLan;
import dev.pileus.cloud.preseed.CloudPreseed;
import dev.pileus.cloud.session.Passphrase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuidedSetupTest {
    private static final String ENTER = "";

    private final FakeLan lan = new FakeLan();
    private final FakeHost a = lan.add("a");
    private final FakeHost b = lan.add("b");
    private final FakeHost c = lan.add("c");
    private final FakeTerminal terminal = new FakeTerminal();
    private final List<CloudPlan> reviewed = new ArrayList<>();
    private final Path folder;

    GuidedSetupTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void buildsTheProposalWithEnterAndOneYes() {
        lan.hosts.forEach(host -> host.addDisk("/dev/sdb", 100, State.FREE));

        run(List.of(b, c), "\n".repeat(11) + "yes");

        assertThat(lan.members).containsOnlyKeys("a", "b", "c");
        assertThat(lan.pools).containsOnlyKeys("local", "remote", "remote-fs");
        assertThat(lan.networks).containsOnlyKeys("fan0");
        assertThat(terminal.output())
                .containsSubsequence(
                        "one two three four",
                        "Found b (192.0.2.12)",
                        "c (192.0.2.13): ready",
                        "Driver of the local pool",
                        "These disks will be ERASED",
                        "/dev/sdb",
                        "Erase these disks, and build it?",
                        "] c: Join the cluster",
                        "The cluster is ready: a, b, c")
                .doesNotContain("trust token");
        assertThat(CloudPreseed.write(reviewed.getFirst().spec(), reviewed.getFirst().survey()))
                .contains("name: c", "path: /dev/sdb", "type: fan");
    }

    @Test
    void changesNothingUnlessYesIsTypedInFull() {
        lan.hosts.forEach(host -> host.addDisk("/dev/sdb", 100, State.FREE));

        assertThatThrownBy(() -> run(List.of(b, c), "\n".repeat(11) + "\ny\nno"))
                .hasMessage("Nothing was changed");
        assertThatThrownBy(() -> run(List.of(b, c), "\n".repeat(20))).hasMessageContaining("ended");

        assertThat(lan.log).isEmpty();
        assertThat(a.unfinished).isEmpty();
    }

    @Test
    void asksAgainForDisksThatCannotBeUsedOrWhoseDataIsToStay() {
        a.addDisk("/dev/sda", 100, State.UNUSABLE);
        a.addDisk("/dev/sdb", 100, State.HOLDS_DATA);
        a.addDisk("/dev/sdc", 100, State.HOLDS_DATA);

        run(
                List.of(),
                "yes\n\n\ndir\nyes\nnone",
                "/dev/sda",
                "/dev/sdx",
                "sdc sdc",
                "loop,4G,2 /dev/sdb",
                "no",
                "loop,4G,1 sdc",
                "yes",
                ENTER,
                "yes");

        assertThat(terminal.output())
                .containsSubsequence(
                        "not usable",
                        "only if erased",
                        "/dev/sda cannot be used",
                        "a has no disk /dev/sdx",
                        "sdc is already chosen",
                        "/dev/sdb on a holds data");
        assertThat(lan.log)
                .filteredOn(line -> line.contains("erase"))
                .containsExactly("a erase /dev/sdc");
        assertThat(reviewed.getFirst().spec().members().getFirst().osds())
                .startsWith(DiskChoice.loopFile(1, 4L << 30));
    }

    @Test
    void leavesOutAServerThatIsNotReadyOnlyWhenTold() {
        c.holdings.add("instance web");

        run(
                List.of(b, c),
                "yes",
                "192.0.2.99",
                ENTER,
                ENTER,
                "a b c",
                "a x",
                "a, b",
                "\n".repeat(5) + "yes");

        assertThat(terminal.addedAddresses).containsExactly("192.0.2.99:9443");
        assertThat(terminal.output())
                .containsSubsequence(
                        "c (192.0.2.13): NOT READY",
                        "instance web",
                        "[default=again]",
                        "Checking the servers",
                        "c is not ready",
                        "There is no server \"x\"");
        assertThat(lan.members).containsOnlyKeys("a", "b");
    }

    @Test
    void repeatedChecksIncludeAServerThatHasConnectedSince() {
        var context = terminal.context(a, folder, b);
        var dialogue =
                terminal.typing(() -> terminal.waiting.add(c), "\n\nagain", "\n".repeat(6) + "yes");

        new GuidedSetup(context, dialogue, terminal.report())
                .run(Passphrase.parse("one two three four"), reviewed::add);

        assertThat(lan.members).containsOnlyKeys("a", "b", "c");
    }

    @Test
    void asksAgainAfterAnswersThatCannotBeBuilt() {
        run(
                List.of(b),
                "\n\n\n\n\nfan\n10.0.0.0/8\n",
                "yes",
                "\n\nbridge\nyes\nrack1\nrack2",
                "yes");

        assertThat(terminal.output()).containsSubsequence("This cannot be built", "10.0.0.0/8");
        assertThat(lan.networks).containsOnlyKeys("bridge0");
        assertThat(reviewed.getFirst().spec().members().getLast().failureDomain())
                .isEqualTo("rack2");
    }

    @Test
    void aComputerThatOnlyDirectsGetsATrustToken() {
        run(List.of(b, c), "no", "\n".repeat(7) + "yes");

        assertThat(lan.members).containsOnlyKeys("b", "c");
        assertThat(terminal.output()).contains("remote add NAME token");
    }

    @Test
    void goesOnAfterAFailureAndThenAddsAServerWithFewQuestions() {
        b.failsAt = "join";
        assertThatThrownBy(() -> run(List.of(b), "\n".repeat(8) + "yes"))
                .hasMessage("the set-up is not complete");
        assertThat(terminal.output()).contains("FAILED: b: Join the cluster");

        b.failsAt = "";
        run(List.of(b), ENTER, ENTER, ENTER, ENTER, "yes");
        assertThat(reviewed.getLast().spec()).isEqualTo(reviewed.getFirst().spec());

        run(List.of(c), ENTER, ENTER, ENTER, "yes");
        assertThat(lan.members).containsOnlyKeys("a", "b", "c");
    }

    @Test
    void printsNoControlCharactersThatAServerSends() {
        terminal.report().line("Found \u001b[2Jx\r");

        assertThat(terminal.output().strip()).isEqualTo("Found ?[2Jx?");
    }

    private void run(List<FakeHost> waiting, String... lines) {
        var context = terminal.context(a, folder, waiting.toArray(FakeHost[]::new));
        new GuidedSetup(context, terminal.typing(lines), terminal.report())
                .run(Passphrase.parse("one two three four"), reviewed::add);
    }
}
