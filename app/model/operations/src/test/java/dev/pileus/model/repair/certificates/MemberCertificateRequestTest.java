package dev.pileus.model.repair.certificates;

import static dev.pileus.model.repair.certificates.RenewalScene.EXPIRED;
import static dev.pileus.model.repair.certificates.RenewalScene.VALID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.planfile.SamplePlans;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberCertificateRequestTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, SamplePlans.CLOCK);

    @TempDir Path folder;
    private RenewalScene cluster;

    @BeforeEach
    void createScene() {
        cluster = new RenewalScene(folder);
    }

    @Test
    void trustsTheCertificateBeforeItIsUsedAndDeletesTheOldOneLast() throws IOException {
        var plan = plan();

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.cautions()).isEmpty();
        assertThat(plan.resumes()).isFalse();
        assertThat(verbs(plan)).containsExactly("make", "trust", "put", "restart", "delete");
    }

    @Test
    void keepsAwayWorkOnAnyOtherMember() throws IOException {
        var claim = plan().claim().orElseThrow();

        assertThat(claim.conflictsWith(WorkClaim.of(WorkClaim.Kind.EVACUATION, "m3"))).isTrue();
        assertThat(claim.conflictsWith(WorkClaim.of(claim.kind(), "m1"))).isTrue();
    }

    @Test
    void isRefusedWithoutHostAccess() throws IOException {
        cluster.host.clear();

        assertThat(plan().isEmpty()).isFalse();
        assertThat(refusal()).contains("needs access to the host of m2", "pileus maintain hosts");
    }

    @Test
    void isRefusedWithoutAKnownUnit() throws IOException {
        cluster.host.remove("unit Id=incus.service");

        assertThat(refusal()).contains("No known systemd service");
    }

    @Test
    void isRefusedIfTheRestartWouldUpdateTheDaemon() throws IOException {
        cluster.host.add("pending /usr/bin/incusd (deleted)");

        assertThat(refusal()).contains("would update the daemon of m2");
    }

    @Test
    void isRefusedWhileAnyMemberIsDownWhateverItsStatus() throws IOException {
        cluster.unreached.put("m2", State.STARTING);
        cluster.unreached.put("m3", State.SERVES);

        assertThat(refusal()).contains("must be online", "m3, m2");
    }

    @Test
    void isRefusedForAVoterThatTheQuorumNeeds() throws IOException {
        cluster.roles.put("m3", List.of("database-standby"));
        assertThat(refusal()).contains("lose its quorum while m2 restarts");

        cluster.roles.put("m2", List.of("database-standby"));
        assertThat(refusal()).isEmpty();
    }

    @Test
    void finishesAnInterruptedRenewalThatHasLeftTheMemberDown() throws IOException {
        cluster.unreached.put("m2", State.CLOSED);
        cluster.host.add("renewal yes");

        assertThat(refusal()).isEmpty();
        assertThat(plan().resumes()).isTrue();
    }

    @Test
    void firstStopsAMemberWhoseCertificateHasExpired() throws IOException {
        cluster.certificate = EXPIRED;
        cluster.unreached.put("m2", State.STARTING);

        assertThat(refusal()).isEmpty();
        assertThat(verbs(plan())).startsWith("make", "stop", "trust");
        assertThat(said(plan().cautions())).contains("its daemon is stopped first");

        cluster.host.set(0, "unit Id=snap.lxd.daemon.service");
        assertThat(said(plan().cautions())).contains("The instances on m2 stop");
    }

    @Test
    void asksTheOthersThemselvesUnderALeaderWhoseCertificateHasExpired() throws IOException {
        cluster.certificate = EXPIRED;
        cluster.roles.put("m2", cluster.roles.remove("m1"));
        cluster.unreached.put("m1", State.SERVES);
        cluster.unreached.put("m3", State.SERVES);
        assertThat(refusal()).isEmpty();

        cluster.unreached.put("m3", State.CLOSED);
        assertThat(refusal()).contains("Bring back or remove: m3.");
    }

    @Test
    void isRefusedWhileAnotherMemberHasOnlyExpiredCertificates() throws IOException {
        cluster.trust("m3", EXPIRED);
        assertThat(refusal()).contains("The certificate of m3 has expired", "Renew that one first");

        cluster.certificate = EXPIRED;
        assertThat(refusal()).contains("expired too: m3", "Restart no daemon");

        cluster.trust("m3", VALID);
        assertThat(refusal()).isEmpty();
    }

    @Test
    void warnsOfRunningOperations() throws IOException {
        cluster.scene.evacuating("m2", "Migrating");

        assertThat(said(plan().cautions())).contains("Operations are running on m2");
    }

    private StepPlan plan() throws IOException {
        var plan = (StepPlan) Planner.plan(RenewalScene.REQUEST, cluster.facts());
        PlanCase.assertTranslated(plan);
        return plan;
    }

    private String refusal() throws IOException {
        return said(plan().obstacles());
    }

    private static String said(List<Remark> remarks) {
        return remarks.stream()
                .map(remark -> ENGLISH.text(remark.sentences()))
                .collect(Collectors.joining("\n"));
    }

    private static List<String> verbs(StepPlan plan) {
        return plan.steps().stream()
                .map(step -> ENGLISH.text(step.action()).replaceFirst(" .*", ""))
                .toList();
    }
}
