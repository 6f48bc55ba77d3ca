package dev.pileus.model.repair.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The causes that lie in a member's host, and the remedies that must not be offered for them.
class HostFaultsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private final OutageScene scene = new OutageScene();

    @Test
    void aReinstalledHostGetsNeitherTrustNorTheKey() {
        scene.trusted = Set.of("other");
        scene.m3.port(State.ANSWERS).running().file("server", OutageScene.OTHER).knowsCluster =
                false;
        scene.m3.certificate = OutageScene.OTHER;

        assertThat(scene.causes()).containsExactly("m3 NOT_THE_MEMBER");
        assertThat(nextStep()).contains("pileus plan replace m3");
        assertThat(WayOut.of(scene.diagnosis())).isEmpty();
    }

    @Test
    void aNewClusterAtTheSameAddressIsNotTheMember() {
        scene.trusted = Set.of("other");
        scene.m3
                .port(State.ANSWERS)
                .running()
                .file("server", OutageScene.OTHER)
                .file("cluster", OutageScene.OTHER);

        assertThat(scene.causes()).containsExactly("m3 NOT_THE_MEMBER");
    }

    @Test
    void aDamagedDatabaseWithoutItsAddressIsStillTheMembers() {
        scene.m3
                        .stopped()
                        .file("cluster", OutageScene.VALID)
                        .logged("now", 5, "Error: open local.db: file is not a database")
                        .knowsCluster =
                false;

        assertThat(scene.causes()).containsExactly("m3 DATABASE_DAMAGED");
    }

    @Test
    void aDiskThatIsNotMountedIsNoReasonToReplace() {
        scene.m3.port(State.CLOSED).running().host("unmounted /var/lib/incus").knowsCluster = false;

        assertThat(scene.causes()).containsExactly("m3 DISK_MISSING");
    }

    @Test
    void aNewerCertificateOfAnUnreadHostIsNotOverwritten() {
        scene.m3.port(State.ANSWERS).certificate = OutageScene.NEWER;

        assertThat(scene.causes()).containsExactly("m3 UNKNOWN");
        assertThat(nextStep()).contains("If the host was reinstalled");
    }

    @ParameterizedTest
    @CsvSource({
        "ACCEPTS, T 5, DAEMON_HUNG",
        "ACCEPTS, S 900, DAEMON_HUNG",
        "ACCEPTS, S 20, UNKNOWN",
        "STARTING, S 900, UNKNOWN"
    })
    void tellsAHungDaemonFromOneThatStarts(State port, String process, String cause) {
        scene.m3.port(port).running().host("process " + process);

        assertThat(scene.causes()).containsExactly("m3 " + cause);
    }

    @Test
    void findsADaemonThatHasNotOpenedItsPort() {
        scene.m3.port(State.CLOSED).host("pid 77", "process S 900");

        assertThat(scene.causes()).containsExactly("m3 NOT_LISTENING");
        assertThat(WayOut.of(scene.diagnosis()))
                .map(WayOut::kind)
                .containsExactly(WayOut.Kind.RESTART);
    }

    @Test
    void blamesAHungMemberForStalledHeartbeatsRatherThanTheLeader() {
        scene.m1.port(State.SERVES).running();
        scene.m2.port(State.SERVES).running();
        scene.m3.port(State.ACCEPTS).running().host("process T 900");

        assertThat(scene.causes()).containsExactly("m1 HEARTBEATS_STALLED", "m3 DAEMON_HUNG");
        assertThat(scene.diagnosis().faulty()).map(MemberDiagnosis::name).containsExactly("m3");
        assertThat(WayOut.of(scene.diagnosis()))
                .containsExactly(new WayOut(WayOut.Kind.RESTART, List.of("m3"), false));
    }

    @Test
    void offersToRestartAStalledLeaderIfAllMembersAnswer() {
        List.of(scene.m1, scene.m2, scene.m3)
                .forEach(member -> member.port(State.SERVES).running());

        assertThat(WayOut.of(scene.diagnosis()))
                .containsExactly(new WayOut(WayOut.Kind.RESTART, List.of("m1"), false));
    }

    @Test
    void offersNoStartOnAReadOnlyDisk() {
        scene.m3.stopped().host("readonly /var/lib/incus/database");

        assertThat(scene.causes()).containsExactly("m3 DISK_READ_ONLY");
        assertThat(WayOut.of(scene.diagnosis())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 3000000, START_FAILS, false",
        "2, 3000000, DAEMON_STOPPED, true",
        "1, 9000000000, DAEMON_STOPPED, true"
    })
    void recommendsNoStartThatHasJustFailed(
            int code, long microseconds, String cause, boolean recommended) {
        scene.m3
                .stopped()
                .host(
                        "unit ExecMainCode=" + code,
                        "unit ExecMainStatus=1",
                        "unit ExecMainExitTimestampMonotonic=" + microseconds);

        assertThat(scene.causes()).containsExactly("m3 " + cause);
        assertThat(WayOut.of(scene.diagnosis()))
                .containsExactly(new WayOut(WayOut.Kind.START, List.of("m3"), recommended));
    }

    @Test
    void quotesSystemdIfItCouldNotPrepareTheProcess() {
        scene.m3
                .stopped()
                .host(
                        "unit Result=resources",
                        "manager incus.service: Failed to load environment files");

        assertThat(scene.causes()).containsExactly("m3 START_FAILS");
        assertThat(nextStep()).contains("mend the unit");
    }

    @Test
    void namesThePairThatIsBroken() {
        scene.m3.stopped().host("unit ExecMainCode=1", "unit ExecMainStatus=1", "badpair server");

        assertThat(nextStep())
                .contains("server.crt and server.key", "Without a backup")
                .doesNotContain("cluster.key");
    }

    @Test
    void aCrashDoesNotHideABrokenPair() {
        scene.m3
                .stopped()
                .host("unit ExecMainCode=1", "unit ExecMainStatus=2", "badpair server")
                .logged("now", 60, "fatal error: unexpected signal during runtime execution");

        assertThat(nextStep()).contains("server.crt and server.key");
    }

    @Test
    void aCrashNamesNothingToMend() {
        scene.m3
                .stopped()
                .host("unit ExecMainCode=1", "unit ExecMainStatus=2")
                .logged("now", 60, "fatal error: unexpected signal during runtime execution");

        assertThat(nextStep()).contains("without naming a cause", "If you have made room on m3");
        assertThat(WayOut.of(scene.diagnosis()))
                .containsExactly(new WayOut(WayOut.Kind.START, List.of("m3"), false));
    }

    @ParameterizedTest
    @CsvSource({
        "Error: open: no space left on device",
        "pileus: cannot open the database local.db: [SQLITE_IOERR_SHMSIZE] I/O error within xShmMap"
    })
    void recommendsAStartOnceAFullDiskHasRoomAgain(String error) {
        scene.m3
                .stopped()
                .host("unit ExecMainCode=1", "unit ExecMainStatus=1", "space 900000 4096 50 100")
                .logged("now", 60, error);

        assertThat(WayOut.of(scene.diagnosis()))
                .containsExactly(new WayOut(WayOut.Kind.START, List.of("m3"), true));
    }

    @Test
    void anExpiredCertificateIsTheCauseWhereMembersRefuseEachOther() {
        scene.hasLeader = false;
        for (var member : List.of(scene.m1, scene.m2, scene.m3)) {
            member.port(State.ANSWERS)
                            .running()
                            .logged(
                                    "now",
                                    2,
                                    "http: TLS handshake error from 10.0.0.2:44094: remote error: tls: bad certificate")
                            .certificate =
                    OutageScene.EXPIRED;
        }

        assertThat(WayOut.of(scene.diagnosis()))
                .map(WayOut::kind)
                .containsExactly(WayOut.Kind.CERTIFICATE);
    }

    @Test
    void aWrongClockIsACauseOnlyOutsideTheCertificatesDates() {
        scene.m1.running();
        scene.m2.running().host("time " + (OutageScene.NOW.getEpochSecond() + 600));
        scene.m3.port(State.STARTING).running().host("time 86400");

        assertThat(scene.causes()).containsExactly("m2 CLOCK_WRONG", "m3 CLOCK_WRONG");
        assertThat(scene.diagnosis().faulty()).map(MemberDiagnosis::name).containsExactly("m3");
    }

    @Test
    void warnsOfADamagedLogOnAMemberThatServes() {
        scene.m3.running().host("corrupt database/global/corrupt-17-open-1");

        assertThat(scene.causes()).containsExactly("m3 LOG_DAMAGED");
        assertThat(scene.diagnosis().summary().tone()).isEqualTo(Tone.CAUTION);
    }

    @Test
    void namesTheOlderOneAmongLxdMembersThatAllWait() {
        scene.hasLeader = false;
        for (var member : List.of(scene.m1, scene.m2, scene.m3)) {
            member.port(State.STARTING)
                    .running()
                    .host(member == scene.m3 ? "version 5.21.4-9eb1368" : "version 5.21.10 LTS")
                    .logged("now", 30, "Wait for other cluster members to align their versions");
        }

        assertThat(scene.causes())
                .containsExactly("m1 AWAITS_UPDATE", "m2 AWAITS_UPDATE", "m3 VERSION_BEHIND");
    }

    private String nextStep() {
        return ENGLISH.text(scene.diagnosis().members().getLast().findings().getFirst().next());
    }
}
