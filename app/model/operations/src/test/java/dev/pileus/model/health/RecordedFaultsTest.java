package dev.pileus.model.health;

import static dev.pileus.model.health.HealthScene.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.settings.access.AccessRequest;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Replays the answers that [HealthFaultsIT] has recorded from Incus 7.
class RecordedFaultsTest {
    @ParameterizedTest
    @EnumSource
    void findsExactlyWhatWasProvoked(HealthFault fault) throws Exception {
        var report = FaultRecording.of(fault).replay();

        assertThat(HealthFault.findings(report)).isEqualTo(fault.findings());
        report.findings().forEach(one -> said(one.message()));
    }

    /// The exceptions read services of the hosts, the console's files or its own keys, not Incus.
    /// The last two have integration tests of their own.
    @Test
    void everyCheckOfIncusHasARecordedFault() {
        var provoked =
                Stream.of(HealthFault.values())
                        .flatMap(fault -> fault.findings().stream())
                        .map(line -> line.split(" ", 2)[0])
                        .toList();

        assertThat(CheckCode.values())
                .filteredOn(code -> !provoked.contains(code.name()))
                .containsExactly(
                        CheckCode.CEPH_HEALTH,
                        CheckCode.CEPH_HOSTS,
                        CheckCode.OVN_DATABASES,
                        CheckCode.OVN_GATEWAYS,
                        CheckCode.OTHER_SERVICES,
                        CheckCode.BACKUPS,
                        CheckCode.LEFT_PAUSED,
                        CheckCode.APART,
                        CheckCode.UNFINISHED_MOVE,
                        CheckCode.OPEN_WORK,
                        CheckCode.STOPPED_ITSELF,
                        CheckCode.ROLE_INACTIVE,
                        CheckCode.MEMBERS_DIFFER);
    }

    @Test
    void aHealthyClusterIsCheckedCompletely() throws Exception {
        assertThat(FaultRecording.of(HealthFault.NONE).replay().unchecked()).isEmpty();
    }

    @Test
    void anObjectPoolWithoutUsageLeavesNoGap() throws Exception {
        var report = FaultRecording.of(HealthFault.CEPH_POOLS).replay();

        assertThat(report.isComplete(CheckCode.POOL_FULL)).isTrue();
    }

    @Test
    void namesThePoolAndTheNetworkThatTheWarningsDoNot() throws Exception {
        assertThat(FaultRecording.of(HealthFault.FAILED_BOOT).replay().findings(Severity.ERROR))
                .extracting(one -> said(one.headline()))
                .contains("Pool data is unavailable on m3", "Network lan is unavailable on m3");
    }

    @Test
    void offersToRevokeATokenWithoutShowingItsSecret() throws Exception {
        var recording = FaultRecording.of(HealthFault.BAD_SETTINGS);
        var id =
                recording
                        .metadata("/1.0/operations?recursion=1&all-projects=true")
                        .get("running")
                        .valueStream()
                        .filter(one ->
                                one.at("/metadata/request/name").asString("").equals("guest"))
                        .findFirst()
                        .orElseThrow()
                        .get("id")
                        .asString();
        var findings = recording.replay().findings();

        assertThat(findings)
                .extracting(one -> one.remedy().step())
                .contains(new Remedy.Step.Propose(new AccessRequest.RevokeTrustToken(id, "guest")));
        assertThat(findings.toString()).doesNotContain("s3cret");
    }

    @ParameterizedTest
    @ValueSource(ints = {3640, 3660})
    void theDaemonsOwnCertificatesEndAfterTenYears(int days) throws Exception {
        var healthy = FaultRecording.of(HealthFault.NONE);

        assertThat(
                        HealthFault.findings(
                                healthy.replay(healthy.takenAt().plus(Duration.ofDays(days)))))
                .containsExactly(
                        "CERT_EXPIRY error cluster",
                        "CERT_EXPIRY error m1",
                        "CERT_EXPIRY error m2",
                        "CERT_EXPIRY error m3");
    }

    @ParameterizedTest
    @EnumSource
    void holdsNoPathOrKeyOfTheRecordingMachine(HealthFault fault) {
        assertThat(FaultRecording.of(fault).toString()).doesNotContain("/tmp/", "PRIVATE KEY");
    }
}
