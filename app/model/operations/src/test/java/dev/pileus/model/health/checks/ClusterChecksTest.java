package dev.pileus.model.health.checks;

import static dev.pileus.model.health.HealthScene.facts;
import static dev.pileus.model.health.HealthScene.said;
import static dev.pileus.model.health.HealthScene.usage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Certificate;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.status.MemberStanding;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthScene;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerCertificates;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The checks of members, the database, certificates and settings.
class ClusterChecksTest {
    private static final String SKEW = "Time skew detected between leader and local";

    private final HealthScene cluster = HealthScene.ofThree();

    @Test
    void memberOffline() {
        var code = CheckCode.MEMBER_OFFLINE;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.status("Offline", "m2");
        assertThat(cluster.outcome(code)).isEqualTo("error m2");
        assertThat(said(cluster.finding(code).remedy().advice())).startsWith("Find out why");
        assertThat(cluster.outcome(CheckCode.MEMBER_SILENT)).isEqualTo("passed");
        cluster.scene.unread(Part.MEMBERS, "timeout");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void anOfflineLeaderThatServesTheListIsNoLostQuorum() {
        cluster.scene.status("Offline", "m1", "m2").status("Evacuated", "m3");
        assertThat(cluster.outcome(CheckCode.MEMBER_OFFLINE)).isEqualTo("error cluster");
        assertThat(cluster.finding(CheckCode.MEMBER_OFFLINE).remedy().step())
                .isEqualTo(new Remedy.Step.Diagnose());
        assertThat(cluster.outcome(CheckCode.NO_SPARE_VOTE)).isEqualTo("unchecked");
    }

    @Test
    void blamesTheMemberThatWentSilentBeforeTheHeartbeatsStalled() {
        var unrecorded = Reachability.silent(Reachability.Probe.UNRECORDED, Optional.empty());
        cluster.scene.status("Offline", "m1", "m2", "m3").reach(unrecorded, "m1", "m2");

        assertThat(cluster.outcome(CheckCode.MEMBER_OFFLINE)).isEqualTo("error m3");
        assertThat(MemberStanding.missing(cluster.image())).containsExactly("m3");
    }

    @Test
    void anEvacuatedLeaderWithoutHeartbeatsIsNoLostQuorumEither() {
        cluster.scene.status("Evacuated", "m1").status("Offline", "m2", "m3");
        assertThat(cluster.outcome(CheckCode.MEMBER_OFFLINE)).isEqualTo("error cluster");
        assertThat(cluster.outcome(CheckCode.NO_SPARE_VOTE)).isEqualTo("unchecked");
    }

    @Test
    void leadsFromAnOutageToItsDiagnosis() {
        cluster.scene.status("Offline", "m3");
        assertThat(cluster.finding(CheckCode.MEMBER_OFFLINE).remedy().step())
                .isEqualTo(new Remedy.Step.DiagnoseMember(new Entity.Member("m3")));

        cluster.scene.interrupted(new Trouble.NoLeader("no leader"));
        assertThat(cluster.finding(CheckCode.NO_SPARE_VOTE).remedy().step())
                .isEqualTo(new Remedy.Step.Diagnose());
    }

    @Test
    void memberSilent() {
        var code = CheckCode.MEMBER_SILENT;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.status("Evacuated", "m3").reach(Reachability.UNPROBED, "m3");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
        cluster.scene.silent("m3").justSilent("m2");
        assertThat(cluster.outcome(code)).isEqualTo("error m2, error m3");
    }

    @Test
    void anOfflineMemberIsStillReportedOnceTheQuorumIsLost() {
        cluster.scene
                .status("Offline", "m3")
                .interrupted(new Trouble.NoLeader("no leader"))
                .reach(
                        Reachability.silent(Reachability.Probe.DIRECT, Optional.empty()),
                        "m2",
                        "m3");

        assertThat(cluster.outcome(CheckCode.MEMBER_SILENT)).startsWith("error m2, error m3");
    }

    @Test
    void heartbeatsAloneDoNotShowThatAMemberAnswers() {
        cluster.facts.put("m2", MemberFacts.NONE);
        cluster.usedGib.remove("m2");
        assertThat(cluster.outcome(CheckCode.MEMBER_SILENT)).isEqualTo("unchecked");
    }

    @Test
    void versionSkew() {
        var code = CheckCode.VERSION_SKEW;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.facts.remove("m3");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
        cluster.facts.put("m2", facts("6.0.4", "10.0", "GenuineIntel", 0, usage(1, 1)));
        assertThat(cluster.outcome(code)).isEqualTo("warning cluster, unchecked");
        assertThat(said(cluster.finding(code).evidence())).isEqualTo("6.0.4 on m2. 7.0.2 on m1.");
        cluster.scene.status("Blocked", "m2");
        assertThat(cluster.outcome(code)).isEqualTo("error m2, warning cluster, unchecked");
    }

    @Test
    void fewVoters() {
        var code = CheckCode.FEW_VOTERS;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        var two = new HealthScene(Software.LXD_5_0, "m1", "m2");
        assertThat(two.outcome(code)).isEqualTo("warning cluster");
        assertThat(two.report().count(Severity.ERROR)).isZero();
        cluster.scene.member("m3", "roles", List.of("database-client"));
        assertThat(cluster.outcome(code)).isEqualTo("warning cluster");
        cluster.scene.namesLeader("m2", "m2");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void noSpareVote() {
        var code = CheckCode.NO_SPARE_VOTE;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.status("Evacuated", "m2").reach(Reachability.UNPROBED, "m2");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
        cluster.scene.justSilent("m2");
        var tight = cluster.finding(code);
        assertThat(said(tight.message()))
                .isEqualTo(
                        "The database survives no further failure. 2 of 3 voters answer. No answer from m2.");
        assertThat(cluster.report().findings().getFirst()).isEqualTo(tight);
        cluster.scene.silent("m2", "m3");
        assertThat(cluster.outcome(code)).isEqualTo("error cluster");
        assertThat(cluster.finding(code).magnitude()).isGreaterThan(tight.magnitude());
    }

    @Test
    void aLostQuorumNamesTheVotersThatTheDiagnosisMisses() {
        var image =
                cluster.scene
                        .interrupted(new Trouble.NoAnswer(""))
                        .image()
                        .withObservation(new OutageFacts(List.of("m2", "m3"), List.of(), Map.of()));

        assertThat(HealthChecks.evaluate(image, HealthSurvey.NONE, image.takenAt()).findings())
                .map(finding -> said(finding.message()))
                .contains("The database has no quorum. These voters are down: m2, m3.");
    }

    @Test
    void aDatabaseWithoutLeaderIsAnErrorThoughNothingElseCanBeChecked() {
        cluster.scene.interrupted(new Trouble.NoLeader("no leader"));
        assertThat(cluster.outcome(CheckCode.NO_SPARE_VOTE)).isEqualTo("error cluster");
        assertThat(cluster.report().unchecked()).hasSize(CheckCode.values().length - 1);
    }

    @Test
    void votersTogether() {
        var code = CheckCode.VOTERS_TOGETHER;
        assertThat(cluster.outcome(code)).isEqualTo("does not apply");
        cluster.scene.member("m1", "failure_domain", "a").member("m2", "failure_domain", "b");
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.member("m2", "failure_domain", "a").member("m4", "failure_domain", "c");
        assertThat(cluster.outcome(code)).isEqualTo("warning a");
        assertThat(said(cluster.finding(code).remedy().advice()))
                .startsWith("m4 in c could vote. Restart the daemon of m2");
        assertThat(cluster.finding(code).remedy().step())
                .isEqualTo(new Remedy.Step.RestartDaemon(new Entity.Member("m2")));
        cluster.scene.namesLeader("m2", "m2");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void certExpiry() {
        var code = CheckCode.CERT_EXPIRY;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.certificate = HealthScene.certificateEndingIn(Duration.ofDays(40));
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.certificate = HealthScene.certificateEndingIn(Duration.ofDays(20));
        assertThat(cluster.outcome(code)).isEqualTo("error cluster");
        cluster.certificates.add(
                new Certificate("ci", "client", false, List.of(), cluster.certificate, "", "ab"));
        cluster.certificate = "no PEM";
        assertThat(cluster.outcome(code)).isEqualTo("warning ci@ab, unchecked");
    }

    @Test
    void aMembersExpiringCertificateLeadsToItsRenewal() {
        var ending = HealthScene.certificateEndingIn(Duration.ofDays(20));
        cluster.certificates.add(
                new Certificate("m2", "server", false, List.of(), ending, "", "ab"));

        assertThat(cluster.finding(CheckCode.CERT_EXPIRY).remedy().step())
                .isEqualTo(new Remedy.Step.RenewCertificate(new Entity.Member("m2")));
    }

    @Test
    void anAcmeRenewalThatIsOverdueIsAWarning() {
        var code = CheckCode.CERT_EXPIRY;
        cluster.scene
                .config("acme.domain", "prod.test")
                .config("acme.email", "ann@prod.test")
                .config("acme.agree_tos", "true");
        assertThat(cluster.outcome(code)).as("not for the domain").isEqualTo("warning cluster");
        var years = Duration.ofDays(365);
        cluster.certificate = certificateForAcme(years);
        assertThat(cluster.outcome(code)).as("30 days before the end").isEqualTo("passed");
        cluster.extensions.add("network_allocations_project");
        assertThat(cluster.outcome(code)).as("after 80 percent").isEqualTo("warning cluster");
        cluster.certificate = certificateForAcme(years.multipliedBy(2));
        assertThat(cluster.outcome(code)).as("due, but not overdue").isEqualTo("passed");
        cluster.certificate = certificateForAcme(Duration.ofDays(5));
        assertThat(cluster.outcome(code)).isEqualTo("error cluster");
    }

    /// Returns a certificate with a lifetime of ten years.
    private static String certificateForAcme(Duration left) {
        var made = HealthScene.NOW.plus(left).atZone(ZoneOffset.UTC).minusYears(10).toInstant();
        var maker = new ServerCertificates(InstantSource.fixed(made), new SecureRandom());
        return PemCertificates.text(maker.create(List.of("prod.test"), Set.of()).chain());
    }

    @Test
    void aShortLivedCertificateIsAnErrorOnlyInTheLastTenthOfItsLife() {
        var start = HealthScene.NOW;
        var end = start.plus(Duration.ofDays(90));
        assertThat(CertExpiryCheck.isNear(start, end, end.minus(Duration.ofDays(20)))).isFalse();
        assertThat(CertExpiryCheck.isNear(start, end, end.minus(Duration.ofDays(8)))).isTrue();
        assertThat(CertExpiryCheck.isNear(start, end, end.plusSeconds(1))).isTrue();
    }

    @Test
    void certLeftover() {
        var code = CheckCode.CERT_LEFTOVER;
        cluster.certificates.add(new Certificate("ci", "client", false, List.of(), "", "", "c"));
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.certificates.add(new Certificate("old", "server", false, List.of(), "", "", "ab"));
        assertThat(cluster.outcome(code)).isEqualTo("warning old@ab");
        cluster.scene.unread(Part.CERTIFICATES, "timeout");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void certMissing() {
        var code = CheckCode.CERT_MISSING;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.certificates.removeLast();
        assertThat(cluster.outcome(code)).isEqualTo("error m3");
        cluster.scene.restricted();
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void theCertificateOfARenamedMemberIsNoErrorAndIsNotOfferedForRemoval() {
        cluster.certificates.set(
                2, new Certificate("former", "server", false, List.of(), "", "", "ab"));
        assertThat(cluster.outcome(CheckCode.CERT_MISSING)).isEqualTo("warning m3");
        var remedy = cluster.finding(CheckCode.CERT_LEFTOVER).remedy();
        assertThat(said(remedy.advice())).startsWith("Do not remove it yet");
        assertThat(remedy.step()).isInstanceOf(Remedy.Step.Open.class);
    }

    @Test
    void tokenForever() {
        var code = CheckCode.TOKEN_FOREVER;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.unread(Part.OPERATIONS, "timeout");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void clockSkew() {
        var code = CheckCode.CLOCK_SKEW;
        cluster.warn(SKEW, "resolved", "m2", "");
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.warn(SKEW, "acknowledged", "m3", "");
        assertThat(cluster.outcome(code)).isEqualTo("warning m3");
        cluster.scene.unread(Part.WARNINGS, "timeout");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void measuresTheClocksOfAServerThatDoesNotWarn() {
        var code = CheckCode.CLOCK_SKEW;
        var engine = new HealthScene(Software.PILEUS, "m1", "m2", "m3");
        engine.facts.put("m2", facts("1", "1", "x", 5, usage(1, 1)));
        assertThat(engine.outcome(code)).isEqualTo("passed");
        engine.facts.put("m2", facts("1", "1", "x", -7, usage(1, 1)));
        assertThat(engine.outcome(code)).isEqualTo("warning m2");
        engine.facts.remove("m1");
        assertThat(engine.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void leftEvacuated() {
        var code = CheckCode.LEFT_EVACUATED;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.status("Evacuated", "m2", "m3").evacuating("m3", "");
        assertThat(cluster.outcome(code)).isEqualTo("warning m2");
        assertThat(cluster.finding(code).remedy().step())
                .isEqualTo(
                        new Remedy.Step.Propose(
                                new MemberRequest.Restore("m2", RestoreMode.EVERYTHING, "")));
        cluster.scene.status("Restoring", "m2");
        assertThat(cluster.finding(code).remedy().step()).isInstanceOf(Remedy.Step.Show.class);
        cluster.scene.silent("m2");
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.unread(Part.OPERATIONS, "timeout");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void qemuSkew() {
        var code = CheckCode.QEMU_SKEW;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.silent("m3");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
        cluster.facts.put("m2", facts("7.0.2", "8.2", "GenuineIntel", 0, usage(1, 1)));
        assertThat(cluster.outcome(code)).isEqualTo("warning qemu, unchecked");
    }

    @Test
    void healing() {
        var code = CheckCode.HEALING;
        cluster.scene.config("cluster.healing_threshold", "0");
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.config("cluster.healing_threshold", "60");
        assertThat(cluster.outcome(code)).isEqualTo("warning cluster");
        cluster.pools.add(HealthScene.pool("remote", "ceph", "Created"));
        assertThat(cluster.outcome(code)).isEqualTo("note cluster");
        cluster.scene.restricted();
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
        cluster.extensions.clear();
        assertThat(cluster.outcome(code)).isEqualTo("does not apply");
    }

    @Test
    void healingOfOurEngineFences() {
        var ours = new HealthScene(Software.PILEUS, "m1", "m2", "m3");
        ours.scene.config("cluster.healing_threshold", "60");
        ours.pools.add(HealthScene.pool("remote", "ceph", "Created"));
        assertThat(ours.outcome(CheckCode.HEALING)).isEqualTo("passed");
    }

    @Test
    void metricsOpen() {
        var code = CheckCode.METRICS_OPEN;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.config("core.metrics_authentication", "off");
        assertThat(cluster.outcome(code)).isEqualTo("warning cluster");
        assertThat(cluster.finding(code).remedy().step())
                .isEqualTo(
                        new Remedy.Step.Propose(
                                SettingsRequest.of(
                                        cluster.image(), "core.metrics_authentication", "")));
        assertThat(HealthScene.ofThree().with(one -> one.restricted()).outcome(code))
                .isEqualTo("unchecked");
    }
}
