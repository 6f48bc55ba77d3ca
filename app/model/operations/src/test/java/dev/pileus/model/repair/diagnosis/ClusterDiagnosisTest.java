package dev.pileus.model.repair.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.hosts.Dial;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClusterDiagnosisTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    // As Incus 7.0.2 has logged them.
    private static final String DAMAGED =
            "Error: Failed to create cowsql server: raft_init(): io: decode content of metadata1: bad format version 17745056629162067980";
    private static final String DAMAGED_LOCALLY =
            "Error: Error creating database: Failed to begin transaction: file is not a database";
    private static final String WAITS =
            "level=warning msg=\"Wait for other cluster nodes to upgrade their versions, cluster not started yet\"";

    private final OutageScene scene = new OutageScene();

    @Test
    void findsNothingWhereAllServe() {
        assertThat(scene.causes()).isEmpty();
        assertThat(scene.diagnosis().summary().tone()).isEqualTo(Tone.OK);
    }

    @Test
    void anEvacuatedMemberThatDoesNotAnswerIsDown() {
        scene.m3.stopped().status = "Evacuated";

        assertThat(scene.causes()).containsExactly("m3 DAEMON_STOPPED");
    }

    @Test
    void blamesNoErrorOfAnEarlierStart() {
        scene.m3.stopped().logged("earlier", 2, DAMAGED);

        assertThat(scene.causes()).containsExactly("m3 DAEMON_STOPPED");
    }

    @Test
    void blamesNoErrorThatTheDaemonHasSurvived() {
        scene.m3.stopped().logged("now", 600, DAMAGED).logged("now", 5, "Received signal");

        assertThat(scene.causes()).containsExactly("m3 DAEMON_STOPPED");
    }

    @Test
    void blamesNoLineOfAFileButShowsIt() {
        scene.m3.port(State.STARTING).running().host("file " + WAITS);

        assertThat(scene.causes()).containsExactly("m3 UNKNOWN");
        assertThat(third().log(10)).map(DaemonLog.Entry::text).containsExactly(WAITS);
    }

    @Test
    void quotesNoSecretOfTheLog() {
        scene.m3.stopped().logged("now", 5, "Error: Bad value core.trust_password=hunter2");

        assertThat(third().findings().getFirst().evidence())
                .map(ENGLISH::text)
                .last()
                .asString()
                .endsWith("core.trust_password …");
        assertThat(third().log(1).getFirst().text()).endsWith("core.trust_password …");
    }

    @Test
    void blamesNoWaitThatHasEnded() {
        scene.m3.port(State.ANSWERS).running().logged("now", 3600, WAITS);

        assertThat(scene.causes()).containsExactly("m3 UNKNOWN");
    }

    @Test
    void readsTheLastFailureOfADaemonThatKeepsRestarting() {
        scene.m3
                .port(State.CLOSED)
                .host("unit ActiveState=active", "unit MainPID=9", "unit NRestarts=23")
                .logged("earlier", 3, DAMAGED);

        assertThat(scene.causes()).containsExactly("m3 DATABASE_DAMAGED");
    }

    @Test
    void namesTwoCausesInTheOrderOfMending() {
        scene.m3.stopped().host("space 0 4096 10 100").logged("now", 5, DAMAGED);

        assertThat(scene.causes()).containsExactly("m3 DISK_FULL", "m3 DATABASE_DAMAGED");
        assertThat(ways()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "900000 4096 0 100, DISK_FULL",
        "900000 4096 0 0, DAEMON_STOPPED",
        "100 4096 0 0, DISK_FULL",
        "unreadable, DAEMON_STOPPED"
    })
    void judgesBlocksAndInodes(String space, String cause) {
        scene.m3.stopped().host("space " + space);

        assertThat(scene.causes()).containsExactly("m3 " + cause);
    }

    @Test
    void advisesACopyOnlyOfTheSharedDatabaseAndFromAWorkingCluster() {
        scene.m3.stopped().logged("now", 5, DAMAGED);
        assertThat(nextStep()).contains("copy that folder from m1");
        assertThat(ways()).containsExactly(new WayOut(WayOut.Kind.START, List.of("m3"), false));

        scene.hasLeader = false;
        assertThat(nextStep()).startsWith("Bring the other voters back first");

        scene.m3.logged("now", 4, DAMAGED_LOCALLY);
        assertThat(nextStep()).contains("Never take the file of another member");
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOSED", "STARTING", "ANSWERS", "ACCEPTS", "SERVES", "UNASKED"})
    void guessesNothingWithoutHostAccess(State shown) {
        scene.m3.port(shown);

        assertThat(scene.causes()).containsExactly("m3 UNKNOWN");
    }

    @Test
    void suggestsAStartOnlyWhereTheConnectionIsRefused() {
        scene.m2.port(State.ACCEPTS);
        scene.m3.port(State.CLOSED);

        assertThat(scene.diagnosis().faulty())
                .filteredOn(member ->
                        member.findings().getFirst().next().toString().contains("unknown.refuses"))
                .extracting(MemberDiagnosis::name)
                .containsExactly("m3");
    }

    @Test
    void blamesNoHostIfThisComputerReachesNone() {
        scene.hasLeader = false;
        Stream.of(scene.m1, scene.m2, scene.m3).forEach(member -> member.port(State.SILENT));

        assertThat(scene.causes()).containsExactly("m1 UNKNOWN", "m2 UNKNOWN", "m3 UNKNOWN");
        assertThat(scene.diagnosis().isOutOfReach()).isTrue();
    }

    @Test
    void blamesNoHostThatAnotherMemberReaches() {
        scene.m3.port(State.SILENT);
        assertThat(scene.causes()).containsExactly("m3 HOST_UNREACHABLE");

        scene.m1.running().dials(scene.m3, Dial.OPEN);
        assertThat(scene.causes()).containsExactly("m3 UNKNOWN");
    }

    @Test
    void beginsWithTheVoterWhoseHostAnswers() {
        scene.hasLeader = false;
        scene.m1
                .port(State.ANSWERS)
                .running()
                .dials(scene.m2, Dial.SILENT)
                .dials(scene.m3, Dial.REFUSED);
        scene.m2.port(State.SILENT);
        scene.m3.stopped();

        assertThat(scene.causes())
                .containsExactly("m1 AWAITS_QUORUM", "m2 HOST_UNREACHABLE", "m3 DAEMON_STOPPED");
        assertThat(ENGLISH.text(scene.diagnosis().summary().sentences()))
                .contains("m2, m3 are down", "needs 2 of 3 voters", "Start with m3");
        assertThat(ways()).containsExactly(new WayOut(WayOut.Kind.START, List.of("m3"), true));
    }

    @Test
    void beginsWithAVoterThatHangsRatherThanTheOneThatWaits() {
        scene.hasLeader = false;
        scene.m1.port(State.STARTING).running();
        scene.m2.port(State.ACCEPTS).running();
        scene.m3.port(State.ACCEPTS).running();

        assertThat(scene.causes()).containsExactly("m1 AWAITS_QUORUM", "m2 UNKNOWN", "m3 UNKNOWN");
        assertThat(nextStep()).startsWith("The daemon may hang.");
    }

    @Test
    void neverStartsAMemberThatARepairHasLeftOut() {
        scene.m3.stopped().config = Map.of(OwnWork.LEFT_OUT, "m1");

        assertThat(scene.causes()).containsExactly("m3 LEFT_OUT");
        assertThat(ENGLISH.text(scene.diagnosis().summary().detail()))
                .startsWith("Never start m3 again");
        assertThat(ways()).isEmpty();
    }

    @Test
    void findsAFirewallThatBlocksOnlyIncomingConnections() {
        scene.m3.port(State.SILENT).running().dials(scene.m1, Dial.OPEN);
        scene.m1.running().dials(scene.m3, Dial.SILENT);

        assertThat(scene.causes()).containsExactly("m3 CUT_OFF");
    }

    @Test
    void aLostAddressIsNotCalledCutOff() {
        scene.m3.port(State.SILENT).running().host("address 10.0.9.3").dials(scene.m1, Dial.SILENT);

        assertThat(scene.causes()).containsExactly("m3 ADDRESS_GONE");
    }

    @Test
    void theCertificateOfAProgramOnItsPortIsNotTheMembers() {
        scene.m3
                        .stopped()
                        .port(State.ANSWERS)
                        .host("listener *:8443 users:((\"nginx\",pid=5,fd=3))")
                        .file("cluster", OutageScene.VALID)
                        .certificate =
                OutageScene.OTHER;

        assertThat(scene.causes()).containsExactly("m3 ADDRESS_TAKEN");
    }

    @Test
    void finishesAHalfDoneReplacementWithTheValidCertificate() {
        scene.hasLeader = false;
        scene.m1.port(State.ANSWERS).certificate = OutageScene.OTHER;
        scene.m2.port(State.ANSWERS).certificate = OutageScene.EXPIRED;
        scene.m3.port(State.ANSWERS).certificate = OutageScene.EXPIRED;

        assertThat(ways())
                .containsExactly(new WayOut(WayOut.Kind.CERTIFICATE, List.of("m2", "m3"), true));
    }

    @Test
    void anOutdatedPinDoesNotRollTheClusterBack() {
        scene.hasLeader = false;
        Stream.of(scene.m1, scene.m2)
                .forEach(member -> member.port(State.ANSWERS).certificate = OutageScene.OTHER);
        scene.m3.port(State.STARTING);

        assertThat(scene.causes())
                .containsExactly("m1 NOT_ASKED", "m2 NOT_ASKED", "m3 CERTIFICATE_DIFFERS");
    }

    @Test
    void countsNoVoterAsMissingThatOnlyThisComputerFailsToReach() {
        scene.hasLeader = false;
        scene.m1.stopped().dials(scene.m2, Dial.OPEN).dials(scene.m3, Dial.OPEN);
        scene.m2.port(State.SILENT);
        scene.m3.port(State.SILENT);

        assertThat(scene.diagnosis().missingVoters()).isEmpty();
    }

    @Test
    void aWaitThatTellsNoDirectionPutsNoMemberBehind() {
        scene.m3
                .port(State.STARTING)
                .running()
                .logged("now", 3600, "Wait for other cluster members to align their versions");

        assertThat(scene.causes()).containsExactly("m3 AWAITS_UPDATE");
    }

    @Test
    void anExpiryThatHarmsNothingIsNoCause() {
        Stream.of(scene.m1, scene.m2).forEach(member -> member.certificate = OutageScene.EXPIRED);
        scene.m3.stopped().file("cluster", OutageScene.EXPIRED);

        assertThat(third().findings().getFirst().code()).isEqualTo("DAEMON_STOPPED");
        assertThat(ways()).map(WayOut::kind).containsExactly(WayOut.Kind.START);
    }

    @Test
    void believesTheTrustStoreRatherThanARejectionInTheLog() {
        var fingerprint = Fingerprint.of(OutageScene.OTHER).hex();
        scene.m3.port(State.STARTING).running().file("server", OutageScene.OTHER);
        scene.m1
                .running()
                .logged("now", 5, "Invalid client certificate CN=root@m3 (" + fingerprint + ")");
        assertThat(scene.causes()).containsExactly("m3 NOT_TRUSTED");

        scene.trusted = Set.of(fingerprint);
        assertThat(scene.causes()).containsExactly("m3 UNKNOWN");
    }

    @Test
    void finishesAnUpdateOnlyWithoutAMemberThatNoHostReaches() {
        scene.hasLeader = false;
        Stream.of(scene.m1, scene.m2)
                .forEach(member -> member.port(State.STARTING).running().logged("now", 30, WAITS));
        scene.m3.port(State.SILENT);
        assertThat(ways()).isEmpty();

        scene.m1.dials(scene.m3, Dial.SILENT);
        assertThat(ways()).containsExactly(new WayOut(WayOut.Kind.UPDATE, List.of("m3"), false));

        scene.m2.dials(scene.m3, Dial.REFUSED);
        assertThat(ways()).isEmpty();
    }

    private MemberDiagnosis third() {
        return scene.diagnosis().members().getLast();
    }

    private String nextStep() {
        return ENGLISH.text(third().findings().getFirst().next());
    }

    private List<WayOut> ways() {
        return WayOut.of(scene.diagnosis());
    }
}
