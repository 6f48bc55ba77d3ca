package dev.pileus.model.repair.database;

import static dev.pileus.model.repair.database.Evidence.ROLES;
import static dev.pileus.model.repair.database.Evidence.answering;
import static dev.pileus.model.repair.database.StandInHost.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Product;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.PortProbe;
import dev.pileus.model.cluster.live.PortProbe.Result;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ServerTrust;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseRepairTest {
    private static final int UP_TO_START = 6;

    @TempDir private Path folder;

    @Test
    void namesTheSurvivorAndSaysWhatToDoWithTheLostMembers() {
        var plan = plan(host(), Product.INCUS, "m3 m4", "m3 m4");

        assertThat(plan.steps()).map(StepPlan.Step::subject).containsOnly("m3");
        assertThat(plan.subtitle().in(ENGLISH)).contains("The database of m3");
        assertThat(plan.acknowledgement().orElseThrow().in(ENGLISH)).contains("m1, m2, m5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    INCUS  | m3    | 1 | The instances on m3 usually stop and start with the daemon.
                    LXD    | m3    | 1 | The instances on m3 usually stop and start with the daemon.
                    PILEUS | m3    | 0 | ''
                    INCUS  | m3 m4 | 3 | The daemons of m4 must be stopped by hand
                    LXD    | m3 m4 | 4 | Reconfigure the cluster
                    PILEUS | m3 m4 | 1 | Not inspected, and possibly newer: m4.
                    """)
    void warnsAsEachProductNeeds(Product product, String answering, int count, String text) {
        var cautions =
                plan(host(), product, answering, answering).cautions().stream()
                        .map(caution -> caution.sentences().in(ENGLISH))
                        .toList();

        assertThat(cautions).hasSize(count);
        assertThat(String.join(" ", cautions)).contains(text);
    }

    @ParameterizedTest
    @CsvSource({
        "ANSWERS, SILENT, true",
        "ANSWERS, PROXY_SILENT, false",
        "ANSWERS_THROUGH_PROXY, PROXY_SILENT, true",
        "ANSWERS_THROUGH_PROXY, PROXY_FAILS, false"
    })
    void aFailingProxyIsNoReasonToRecover(Result survivor, Result others, boolean recovers) {
        var up = new PortProbe(survivor, Optional.of(Evidence.CERTIFICATE));
        var down = new PortProbe(others, Optional.empty());
        var probes =
                AnsweringMembers.summarize(
                        Evidence.ALL.stream()
                                .map(name -> Map.entry(name, name.equals("m3") ? up : down))
                                .toList());
        var earlier = plan(host(), Product.INCUS, "m3", "m3").diagnosis();

        var outcome = run(new DatabaseRepair(earlier, "copy", _ -> probes), 2);

        assertThat(earlier.with(probes).recipes().contains(new Recipe.Recover("m3")))
                .isEqualTo(recovers);
        assertThat(said(outcome).contains("The proxy or the ssh tunnel fails"))
                .isEqualTo(!recovers);
    }

    @Test
    void namesWhatItGivesUpAndHowToSaveIt() {
        var volumes = "/1.0/storage-pools/local/volumes/custom/";
        var scene =
                Evidence.scene()
                        .running("m1", "web")
                        .running("m3", "kept")
                        .add(
                                Guest.running("db")
                                        .on("m2")
                                        .device("root", "type=disk", "path=/", "pool=ceph"))
                        .pool("ceph", "ceph")
                        .poolWith(
                                "local",
                                "dir",
                                volumes + "data?target=m2",
                                volumes + "data/snapshots/s1?target=m2",
                                volumes + "logs?target=m3");

        assertThat(effects(scene))
                .contains(
                        "DATA_LOST web may be lost with its member",
                        "DATA_LOST local/data · m2 may be lost with its member",
                        "copy its pools",
                        "DOWN db stays stopped")
                .doesNotContain("kept", "logs", "Unknown");
    }

    @Test
    void namesTheOtherDatabasesOfAMicroCloud() {
        var scene = Scene.of(Software.LXD_6_9, "m1", "m2", "m3");

        assertThat(effects(scene)).doesNotContain("MicroCloud");
        assertThat(effects(scene.config("user.microcloud", "2.1.1")))
                .contains("microcloud cluster recover");
    }

    @Test
    void callsWhatItCouldNotReadAPossibleLoss() {
        assertThat(effects(Evidence.scene().pending(UnreadPart.Part.INSTANCES)))
                .contains("DATA_LOST The instances and volumes on m1, m2, m4, m5 may be lost");
    }

    @Test
    void namesTheRecordedInstancesAsAPossibleLoss() {
        var recorded =
                Map.of(
                        "m1",
                        List.of(new InstanceKey("default", "web")),
                        "m2",
                        List.of(new InstanceKey("default", "db")),
                        "m3",
                        List.of(new InstanceKey("default", "kept")));
        var facts = new OutageFacts(List.of(), List.of(), recorded);
        var image = ClusterImage.nothing().withObservation(facts);
        var diagnosis = plan(host(), Product.INCUS, "m3", "m3").diagnosis().with(image);

        assertThat(
                        String.join(
                                "\n",
                                Briefings.effects(new DatabaseRepair(diagnosis, "copy"), image)))
                .contains("may be lost", "on m1: web", "on m2: db")
                .containsOnlyOnce("Replace…")
                .doesNotContain("kept");
    }

    @Test
    void saysOnceThatInstancesStop() {
        var plan = plan(host(), Product.INCUS, "m3", "m3");

        var texts =
                Briefings.of(plan, plan.diagnosis().image()).linesBelow().stream()
                        .flatMap(line ->
                                Stream.concat(Stream.of(line.remark()), line.grounds().stream()))
                        .map(remark -> remark.sentences().in(ENGLISH));

        assertThat(String.join("\n", texts.toList())).containsOnlyOnce("instances on m3");
    }

    private String effects(Scene scene) {
        var image = scene.interrupted(new Trouble.NoLeader("no leader")).image();
        var diagnosis = plan(host(), Product.INCUS, "m3", "m3").diagnosis().with(image);
        return String.join("\n", Briefings.effects(new DatabaseRepair(diagnosis, "copy"), image));
    }

    @Test
    void stopsIfTheClusterListsALeader() throws Exception {
        var check = plan(host(), Product.INCUS, "m3", "m3").steps().getFirst().task();
        var members =
                """
                {"type": "sync", "metadata": [{"server_name": "m1", "roles": ["database-leader"]}]}\
                """;
        var identity =
                new ClientCertificates(InstantSource.system(), new SecureRandom()).create("m3");
        try (var server = new MockWebServer()) {
            server.useHttps(ServerTrust.nobody().socketFactory(identity.keyManager()));
            server.enqueue(new MockResponse.Builder().body(members).build());
            server.start(InetAddress.getLoopbackAddress(), 0);
            var endpoints = List.of(Endpoint.parse("127.0.0.1:" + server.getPort()));
            try (var client =
                    ServerClient.open(
                            ClientSettings.https(
                                    endpoints, ServerTrust.pinned(identity.fingerprint()), null))) {
                assertThatThrownBy(() -> check.run(StepContext.detached(client)))
                        .satisfies(failure ->
                                assertThat(StepPlan.FailedException.wordsOf(failure))
                                        .isEqualTo(Phrase.of("repair.hasLeader")));
            }
        }
    }

    @Test
    void touchesNothingWhenAMajorityAnswersAgain() throws Exception {
        var host = host();

        var outcome = run(plan(host, Product.INCUS, "m3", "m2 m3"), UP_TO_START);

        assertThat(said(outcome)).contains("Most members answer again");
        assertThat(host.read("calls")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "5, true"})
    void startsTheDaemonAgainWhenCancelled(int steps, boolean recovered) {
        var host = host();

        var said = said(run(plan(host, Product.INCUS, "m3", "m3"), steps));

        assertThat(host.has("running")).isTrue();
        assertThat(said).contains("The daemon of m3 was started again.");
        assertThat(said.contains("Never start a lost member")).isEqualTo(recovered);
    }

    @Test
    void asksTheSurvivorItselfIfTheConnectionLeadsToALostMember() throws Exception {
        var host = host();

        var outcome = run(plan(host, Product.INCUS, "m3", "m3"), UP_TO_START + 1);

        assertThat(outcome.isDone()).isTrue();
        assertThat(outcome.remarks().getFirst().tone()).isEqualTo(Tone.CAUTION);
        assertThat(outcome.summary().in(ENGLISH))
                .isEqualTo(
                        "The database works again. Never start a lost member. 3 things are left to do.");
        assertThat(host.read("calls")).contains("waitready");
        assertThat(said(outcome))
                .contains(
                        "works again",
                        "Replace or remove m1, m2, m4, m5.",
                        "copy of m3",
                        "does not reach m3: connect to it",
                        "m1, m2, m4, m5 could not be marked");
    }

    /// LXD 5.21 and 6 cannot change a member that is down.
    @Test
    void marksTheLostMembersOfLxdInItsDatabase() throws Exception {
        var host = host();

        var outcome = run(plan(host, Product.LXD, "m3", "m3"), UP_TO_START + 1);

        assertThat(said(outcome)).contains("works again").doesNotContain("could not be marked");
        assertThat(host.read("calls").lines().filter(call -> call.startsWith("sql global")))
                .hasSize(4)
                .first()
                .asString()
                .endsWith(
                        "'user.pileus.left_out', CAST(x'6d33' AS TEXT)"
                                + " FROM nodes WHERE name = CAST(x'6d31' AS TEXT)");
    }

    @Test
    void saysThatTheDaemonStaysStopped() {
        var host = host().write("fail-start", "");

        assertThat(said(run(plan(host, Product.INCUS, "m3", "m3"), 2)))
                .contains("The daemon could not be started on m3. Try “sh tool start” there.");
    }

    @Test
    void stopsTheDaemonOnceMoreInASecondAttempt() throws Exception {
        var host = host().write("fail-recover-from-quorum-loss", "");
        var plan = plan(host, Product.INCUS, "m3", "m3");
        var first = run(plan, UP_TO_START);
        assertThat(said(first)).contains("disk is full", "was started again");
        Files.delete(folder.resolve("fail-recover-from-quorum-loss"));
        host.write("calls", "");

        StandInHost.run(plan, UP_TO_START, first.states(), folder);

        assertThat(host.read("calls")).isEqualTo("stop\ncluster recover-from-quorum-loss\nstart\n");
    }

    @Test
    void theCommandsByHandAreThoseOfThePlan() {
        var plan = plan(host(), Product.LXD, "m3", "m3");
        var manual = new ManualCommands(StandInHost.commands(Product.LXD), "copy");

        var recovery = manual.offered(plan.diagnosis()).getFirst();

        assertThat(recovery.steps().stream().flatMap(step -> step.commands().stream()))
                .containsSequence(
                        plan.steps().subList(1, UP_TO_START).stream()
                                .map(StepPlan.Step::command)
                                .filter(command -> !command.isEmpty())
                                .toList());
        assertThat(recovery.cautions()).hasSize(1);
        assertThat(recovery.steps().getLast().text().in(ENGLISH))
                .contains("by force", "Never start");
    }

    private StandInHost host() {
        return StandInHost.of(folder, "m3:8443", 7, Evidence.list(ROLES));
    }

    private static DatabaseRepair plan(
            StandInHost host, Product product, String now, String later) {
        var raft = Evidence.inspection("m3", "7", ROLES).raft();
        var survivor = new Inspection("m3", true, raft, host, StandInHost.commands(product), false);
        return new DatabaseRepair(
                new Diagnosis(Evidence.leaderless(), answering(now), List.of(survivor)),
                "copy",
                _ -> answering(later));
    }

    private Outcome run(DatabaseRepair plan, int steps) {
        return StandInHost.run(plan, steps, Map.of(), folder);
    }

    private static String said(Outcome outcome) {
        return String.join(
                " ",
                outcome.remarks().stream().map(remark -> remark.sentences().in(ENGLISH)).toList());
    }
}
