package dev.pileus.model.repair.wayout;

import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.causes.OutageFinding;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Starts a member's daemon, after a backup of the database that the start may migrate or cut.
record DaemonStartPlan(HostRepairSteps shared) implements WayOutPlan {

    /// Also offers a start after a cause that only the log tells, since the log does not show that
    /// it was mended.
    static Stream<WayOut> offers(ClusterDiagnosis diagnosis) {
        return diagnosis.faulty().stream()
                .filter(member ->
                        member.reading()
                                .state()
                                .filter(HostState::isStopped)
                                .flatMap(HostState::unit)
                                .isPresent())
                .filter(member -> member.findings().stream().allMatch(DaemonStartPlan::allowsStart))
                .map(member ->
                        new WayOut(
                                WayOut.Kind.START,
                                List.of(member.name()),
                                member.has(OutageCauses.DAEMON_STOPPED)
                                        && !mayBeLeftOut(member, diagnosis)));
    }

    /// A member that a repair has left out has no vote. Only a working cluster can tell it from
    /// other such members.
    private static boolean mayBeLeftOut(MemberDiagnosis member, ClusterDiagnosis diagnosis) {
        var evidence = diagnosis.evidence();
        return !evidence.roster().hasLeader()
                && !evidence.voters().isEmpty()
                && !member.reading().member().isVoter();
    }

    private static boolean allowsStart(OutageFinding finding) {
        return finding.tone() != Tone.DANGER
                || Stream.of(
                                OutageCauses.DAEMON_STOPPED,
                                OutageCauses.START_FAILS,
                                OutageCauses.DATABASE_DAMAGED,
                                OutageCauses.VERSION_BEHIND)
                        .anyMatch(finding::is);
    }

    private MemberReading member() {
        return shared.members().getFirst();
    }

    @Override
    public Optional<Remark> recheck() {
        return shared.recheck();
    }

    @Override
    public String key() {
        return "diagnosis.start.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                member().name(),
                HostRepairSteps.commands(member()).stateDirectory() + "/" + shared.archive());
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        return HostRepairSteps.obstacle(member())
                .or(() -> HostRepairSteps.lackOfRoom(member()))
                .stream()
                .toList();
    }

    @Override
    public List<Remark> cautions() {
        var cautions = new ArrayList<Remark>();
        var diagnosed = shared.diagnosis().member(member().name()).orElseThrow();
        if (!diagnosed.has(OutageCauses.DAEMON_STOPPED)) {
            cautions.add(Remark.caution("diagnosis.start.unmended", diagnosed.remark().headline()));
        }
        if (member().state().orElseThrow().patch().isPresent()) {
            cautions.add(Remark.caution("diagnosis.start.patch"));
        }
        if (!shared.diagnosis().evidence().roster().hasLeader()) {
            cautions.add(Remark.caution("diagnosis.start.leftOut", member().name()));
        }
        return cautions;
    }

    @Override
    public List<Step> steps() {
        var member = member();
        var start = member.state().flatMap(HostState::unit).orElseThrow().startCommand();
        return List.of(
                shared.backUp(member),
                shared.finish(
                        "start", Map.of(member, start), List.of(member), MemberDiagnosis::isBack));
    }
}
