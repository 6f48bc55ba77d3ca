package dev.pileus.model.repair.wayout;

import dev.pileus.api.Operation;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.MemberOperations;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Restarts the daemon of a member, whether it serves or hangs. It needs the member's host, but
/// neither its API nor a quorum, and so records no claim in the cluster.
///
/// @param evidence includes the member's host
public record DaemonRestartPlan(DiagnosisService service, String member, ClusterEvidence evidence)
        implements StepPlan {

    private static final String KEY = "members.restart.";

    /// Offers a restart for each daemon that runs and does not answer for no other reason, and for
    /// a leader whose heartbeats stall although no member is faulty. That may end by itself.
    static Stream<WayOut> offers(ClusterDiagnosis diagnosis) {
        var faulty = diagnosis.faulty();
        var candidates =
                faulty.isEmpty()
                        ? diagnosis.members().stream()
                                .filter(member -> member.has(OutageCauses.HEARTBEATS_STALLED))
                        : faulty.stream()
                                .filter(member ->
                                        member.has(OutageCauses.DAEMON_HUNG)
                                                || member.has(OutageCauses.NOT_LISTENING));
        return candidates
                .filter(member -> HostRepairSteps.obstacle(member.reading()).isEmpty())
                .map(member ->
                        new WayOut(
                                WayOut.Kind.RESTART,
                                List.of(member.name()),
                                member.isFaulty() && !isSuspended(member.reading())));
    }

    /// A suspended process needs no restart, only a signal.
    private static boolean isSuspended(MemberReading reading) {
        return reading.state()
                .flatMap(HostState::process)
                .filter(process -> process.isSuspended())
                .isPresent();
    }

    /// Asks all members and this member's host; blocks.
    public static DaemonRestartPlan read(DiagnosisService service, String member) {
        return new DaemonRestartPlan(service, member, service.evidence(member));
    }

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public List<Object> arguments() {
        return List.of(member);
    }

    @Override
    public Phrase subtitle() {
        if (!obstacles().isEmpty()) {
            return Phrase.verbatim("");
        }
        return text(
                reading().flatMap(MemberReading::version).isPresent()
                        ? "subtitle"
                        : "subtitle.hung");
    }

    @Override
    public List<Remark> obstacles() {
        return reading()
                .map(this::obstacle)
                .orElseGet(() -> Optional.of(Remark.danger(KEY + "unlisted", member)))
                .stream()
                .toList();
    }

    private Optional<Remark> obstacle(MemberReading reading) {
        if (reading.listed()
                .filter(entry -> !entry.config().getOrDefault(OwnWork.LEFT_OUT, "").isEmpty())
                .isPresent()) {
            return Optional.of(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("ownwork.leftOut.refused", member),
                            Phrase.of("ownwork.leftOut.advice")));
        }
        if (reading.host() instanceof HostReading.Unread unread) {
            return Optional.of(
                    new Remark(
                            Tone.DANGER,
                            text("host"),
                            Phrase.of("certificate.member.stop.host.detail", unread.reason())));
        }
        return HostRepairSteps.obstacle(reading)
                .or(() ->
                        reading.state()
                                .filter(HostState::isStopped)
                                .map(_ -> remark(Tone.DANGER, "stopped")));
    }

    @Override
    public List<Remark> cautions() {
        if (!obstacles().isEmpty()) {
            return List.of();
        }
        var cautions = new ArrayList<Remark>();
        if (losesQuorum()) {
            cautions.add(quorumRemark(Tone.DANGER, "quorum.lost"));
        }
        if (!evidence.roster().hasLeader()) {
            cautions.add(remark(Tone.CAUTION, "noLeader"));
        }
        var down =
                evidence.members().stream()
                        .filter(other -> !other.isUp())
                        .map(MemberReading::name)
                        .toList();
        if (evidence.roster().isStalled() && !down.isEmpty() && !down.contains(member)) {
            cautions.add(
                    Remark.caution(
                            "diagnosis.stalled.others", member, Phrase.firstOf(down, 4, ", ")));
        }
        if (reading()
                .flatMap(MemberReading::state)
                .filter(state -> state.awaitsRestart() || state.patch().isPresent())
                .isPresent()) {
            cautions.add(remark(Tone.CAUTION, "update"));
        }
        return cautions;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return losesQuorum() ? Optional.of(text("acknowledgement")) : Optional.empty();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        if (!obstacles().isEmpty()) {
            return List.of();
        }
        var effects = new ArrayList<>(List.of(HostRepairSteps.restarts(reading().orElseThrow())));
        if (votes() && !losesQuorum()) {
            var margin = quorumRemark(Tone.NEUTRAL, "quorum.holds");
            effects.add(
                    Effect.of(Effect.Kind.NOTE, Affected.DATABASE, KEY + "vote")
                            .because(margin.sentences()));
        }
        var busy =
                MemberOperations.unfinished(image, member).stream()
                        .map(Operation::description)
                        .distinct()
                        .toList();
        if (!busy.isEmpty()) {
            effects.add(
                    Effect.of(
                                    Effect.Kind.RESTARTS,
                                    Affected.Type.MEMBER.named(member),
                                    KEY + "operations")
                            .because(
                                    Phrase.of(
                                            KEY + "operations.detail",
                                            Phrase.firstOf(busy, 4, ", "))));
        }
        return effects;
    }

    @Override
    public List<Step> steps() {
        return List.of(new Step(member, text("step"), Phrase.verbatim(""), "", new Restart(this)));
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public boolean changesHosts() {
        return true;
    }

    private Optional<MemberReading> reading() {
        return evidence.member(member);
    }

    /// Returns whether the member counts towards the present majority.
    private boolean votes() {
        return reading().filter(found -> found.isUp() && found.member().isVoter()).isPresent();
    }

    private Quorum quorumMeanwhile() {
        long others =
                evidence.voters().stream()
                        .filter(voter -> voter.isUp() && !voter.name().equals(member))
                        .count();
        return Quorum.counted((int) others, evidence.voters().size());
    }

    private boolean losesQuorum() {
        return votes() && !quorumMeanwhile().holds();
    }

    private Remark remark(Tone tone, String key) {
        return new Remark(tone, text(key), text(key + ".detail"));
    }

    private Remark quorumRemark(Tone tone, String key) {
        var quorum = quorumMeanwhile();
        return new Remark(
                tone,
                text(key),
                Phrase.of(
                        KEY + "quorum.count", quorum.online(), quorum.voters(), quorum.majority()));
    }

    /// Without a quorum no member serves, so an answer at the member's own address has to do.
    private boolean isBack(ClusterEvidence now) {
        return now.member(member)
                .filter(found ->
                        found.isUp()
                                || (found.port().answers()
                                        && !now.roster().hasLeader()
                                        && lacksOthers(now)))
                .isPresent();
    }

    private static boolean lacksOthers(ClusterEvidence now) {
        return !ClusterDiagnosis.of(now, true).missingVoters().isEmpty();
    }

    /// Reads the cluster again first, since another voter may have failed while the plan was open.
    private record Restart(DaemonRestartPlan planned) implements Task {

        @Override
        public void run(StepContext context) {
            var now = read(planned.service, planned.member);
            var refusal = now.obstacles().stream().findFirst();
            if (refusal.isPresent()) {
                throw new FailedException(refusal.get().sentences());
            }
            if (now.losesQuorum() && !planned.losesQuorum()) {
                throw new FailedException(now.text("changed"));
            }
            context.share().accept(0.1);
            var before = now.reading().orElseThrow();
            var after =
                    DaemonRestart.run(now.service, before, now::isBack)
                            .flatMap(back -> back.member(now.member))
                            .orElseThrow(() ->
                                    new FailedException(
                                            now.text("notBack"), now.text("notBack.detail")));
            var pid = after.state().flatMap(HostState::pid).orElseThrow().toString();
            context.readBack()
                    .found(
                            after.isUp()
                                    ? ResultFinding.holds(
                                            Phrase.of(KEY + "answers", now.member, pid))
                                    : ResultFinding.noted(
                                            Phrase.of(KEY + "waits", now.member, pid)));
        }
    }
}
