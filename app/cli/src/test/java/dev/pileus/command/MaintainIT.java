package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerClient;
import dev.pileus.command.InProcessCommand.Result;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.HistoryRecorder;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackHosts;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `pileus maintain` on real clusters. Hosts are those of [LoopbackHosts], or are not reached at
/// all, so that this machine is never rebooted.
class MaintainIT {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

    @TempDir Path home;

    private final List<Process> processes = new ArrayList<>();
    private String target = "";

    @AfterEach
    void endProcesses() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    @RealIncus
    @Timeout(900)
    void restartsEachMemberOnceThoughItIsKilledAndTerminated(@OwnCluster IncusCluster cluster)
            throws Exception {
        cluster.launch("web", "m2");
        target = "https://" + cluster.member("m1").hostAndPort();
        assertResult(
                run("versions", "--token", cluster.issueTrustToken("maintain")),
                0,
                "All members serve 7.0.");
        try (var hosts = new LoopbackHosts(cluster)) {
            var reboot =
                    new String[] {
                        "reboot",
                        "--all",
                        "--yes",
                        "--settle=0",
                        "--ssh=" + hosts.destination(),
                        "--state-dir=" + hosts.stateDirectory(),
                        "--backup-command=" + hosts.backup(),
                        "--reboot-command=" + hosts.reboot(),
                        "--boot-id-command=" + hosts.bootId()
                    };
            assertResult(run(with(reboot, "--dry-run")), 0, "All 3 hosts are reached");
            assertThat(hosts.reboots()).isEmpty();
            MEMBERS.forEach(hosts::keepAway);

            var first = launch("first", reboot);
            awaitReboots(hosts, 1, first, "first");
            assertResult(run("status"), 6, "Another console on this computer");
            assertResult(run("resume"), 4, "Another console on this computer");
            first.destroyForcibly().waitFor();

            assertResult(run("status"), 3, "The run is interrupted");
            assertResult(run(reboot), 4, "has not ended");
            var second = launch("second", "resume");
            hosts.bringBack(hosts.reboots().getFirst());
            awaitReboots(hosts, 2, second, "second");
            second.destroy();
            second.waitFor();
            assertThat(log("second")).contains("Settle: done", "The run is saved.");

            MEMBERS.forEach(hosts::bringBack);
            assertResult(run("resume"), 0, "3 members were rebooted.");

            assertThat(hosts.reboots()).containsExactlyInAnyOrderElementsOf(MEMBERS);
        }
        assertThat(cluster.clusterMembers())
                .allMatch(member -> member.condition() == MemberStatus.ONLINE);
        assertThat(cluster.client("list", "-c", "nsL", "-f", "csv").strip())
                .isEqualTo("web,RUNNING,m2");
    }

    @Test
    @RealPileus
    void runsOnlyPastEveryGuardAndPausesForAnswers(PileusCluster cluster) throws Exception {
        target = "unix:" + cluster.socket("m1");
        beginHistory();
        var byHand =
                new String[] {
                    "run",
                    "--by-hand",
                    "--in-place",
                    "--command=echo {member}",
                    "--backup-command=",
                    "--settle=0"
                };
        var onM2 = with(byHand, "m2", "--ask");

        assertResult(run(byHand), 2, "give --all");
        assertResult(run(with(byHand, "m9")), 2, "There is no member m9");
        assertResult(run(with(byHand, "--domain=moon")), 2, "failure domain moon");
        assertResult(run(with(onM2, "--reboot-timeout=0")), 2, "at least 1 second");
        assertResult(run(with(onM2, "--preset=rpm")), 2, "There is no preset rpm");
        assertResult(run("resume"), 4, "no unfinished run");
        assertResult(run(onM2), 4, "--yes");
        assertResult(answering(List.of("n"), onM2), 4, "Nothing was changed");
        mark(new ConnectionMark(Purpose.TEST, true));
        assertResult(run(with(onM2, "--yes")), 4, "read-only");
        assertResult(run(with(onM2, "--dry-run")), 0, "Command: echo m2");
        mark(new ConnectionMark(Purpose.PRODUCTION, false));
        assertResult(run(with(onM2, "--yes")), 4, "--production");
        assertResult(run("status"), 0, "no unfinished run");

        assertResult(run(with(onM2, "--yes", "--production")), 3, "resume --answer approve");
        assertResult(run("status"), 3, "resume --answer approve");
        assertResult(run("resume", "--answer=retry"), 4, "does not offer the answer retry");
        assertResult(
                run("resume", "--answer=approve", "--command=echo other {member}"),
                3,
                "echo other m2");
        assertThat(output("plan", "evacuate", "m2"))
                .contains("Not during the rolling maintenance: m2 running the command (paused)");
        assertResult(
                answering(List.of("what", "confirm"), "resume"),
                0,
                "The command has run on 1 member.");
        assertThat(output("history")).contains("Command done: m2", "Rolling maintenance finished");

        assertResult(run(with(onM2, "--yes", "--production")), 3, "resume --answer approve");
        var elsewhere = InProcessCommand.in(home.resolve("elsewhere"));
        assertResult(elsewhere.run(arguments(with(onM2, "--yes"))), 4, "cannot start");
        assertThat(elsewhere.run(arguments("status")).status()).isEqualTo(6);
        assertResult(run("stop"), 4, "--yes");
        assertResult(run("stop", "--yes"), 0, "The run was stopped.");
        assertResult(run("status"), 5, "The run was stopped.");

        assertResult(elsewhere.run(arguments(with(onM2, "--yes"))), 3, "resume --answer approve");
        assertResult(run("release", "--yes"), 4, "--production");
        assertResult(run("release", "--yes", "--production"), 0, "The cluster is released.");
        assertResult(run("release"), 0, "No run holds this cluster.");
    }

    /// Records the cluster for a moment, as the window does.
    private void beginHistory() throws Exception {
        var clock = Clock.systemUTC();
        var saved =
                new SavedConnection(
                        "lab",
                        List.of(Endpoint.parse(target)),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        try (var api =
                ServerClient.open(
                        ClientSettings.unix(Path.of(target.substring("unix:".length()))))) {
            var image = FreshImage.read(api, EnumSet.allOf(UnreadPart.Part.class), PATIENCE, clock);
            var folder = new HistoryFolder(directory());
            try (var recorder =
                    new HistoryRecorder(
                            folder.of(image), List.of(), clock, HistoryRecorder.SIZE_LIMIT)) {
                recorder.see(image);
                recorder.flush();
                new ClusterRegistry(directory()).register(saved, image);
            }
        }
    }

    private String output(String... words) {
        var result = InProcessCommand.in(directory()).run(with(words, "--connect", target));
        return result.out() + result.err();
    }

    private void awaitReboots(LoopbackHosts hosts, int count, Process process, String name)
            throws IOException {
        await("reboot " + count)
                .atMost(PATIENCE)
                .until(() -> hosts.reboots().size() >= count || !process.isAlive());
        assertThat(process.isAlive()).as(log(name)).isTrue();
    }

    private Process launch(String name, String... words) throws IOException {
        processes.add(
                SeparateCommand.start(
                        home, home.resolve(name), List.of(arguments(with(words, "--lang=en")))));
        return processes.getLast();
    }

    private String log(String name) throws IOException {
        return Files.readString(home.resolve(name));
    }

    private void mark(ConnectionMark mark) throws IOException {
        ConnectionBook.in(directory())
                .save(
                        new SavedConnection(
                                "prod",
                                List.of(Endpoint.parse(target)),
                                Optional.empty(),
                                new IdentityChoice.Own(),
                                "",
                                mark));
    }

    private static void assertResult(Result result, int status, String text) {
        assertThat(result.out() + result.err()).contains(text);
        assertThat(result.status()).as(result.toString()).isEqualTo(status);
    }

    private Result run(String... words) {
        return InProcessCommand.in(directory()).run(arguments(words));
    }

    private Result answering(List<String> lines, String... words) {
        return InProcessCommand.in(directory())
                .answering(lines.toArray(String[]::new))
                .run(arguments(words));
    }

    private Path directory() {
        return home.resolve("pileus");
    }

    private String[] arguments(String... words) {
        return with(with(new String[] {"maintain"}, words), "--connect", target);
    }

    private static String[] with(String[] words, String... more) {
        return Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
    }
}
