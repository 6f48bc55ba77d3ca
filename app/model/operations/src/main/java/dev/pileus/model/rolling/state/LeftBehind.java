package dev.pileus.model.rolling.state;

import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Describes the state in which a run leaves the members when it ends.
public final class LeftBehind {
    private LeftBehind() {}

    static List<Remark> of(RunState run) {
        var remarks = new ArrayList<Remark>();
        if (isHalfUpdated(run)) {
            remarks.add(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("rollingrun.left.update"),
                            Phrase.of("rollingrun.left.update.detail")));
        }
        add(remarks, run, "rollingrun.left.evacuating", one -> isUnderway(one, Step.EVACUATE));
        add(remarks, run, "rollingrun.left.evacuated", LeftBehind::isEvacuated);
        add(remarks, run, "rollingrun.left.rebooting", LeftBehind::mayReboot);
        add(remarks, run, "rollingrun.left.restoring", one -> isUnderway(one, Step.RESTORE));
        add(
                remarks,
                run,
                "rollingrun.left.command",
                one ->
                        Stream.of(Step.DOWNLOAD, Step.UPDATE, Step.COMMAND)
                                .anyMatch(step -> one.is(step, StepState.Status.RUNNING)));
        run.noout()
                .forEach(name ->
                        remarks.add(
                                Remark.caution(
                                        run.hasEnded()
                                                ? "rollingrun.left.noout"
                                                : "rollingrun.left.noout.open",
                                        name)));
        return List.copyOf(remarks);
    }

    /// Returns whether a reboot was ordered and never proven, so that the host may be down or go
    /// down at any time.
    public static boolean mayReboot(MemberRun member) {
        return member.boot().isPresent() && !member.is(Step.REBOOT, StepState.Status.DONE);
    }

    private static boolean isHalfUpdated(RunState run) {
        return run.status() != RunState.Status.FINISHED
                && (run.phase() == Phase.UPDATE || run.phase() == Phase.ONE_VERSION)
                && run.hasUpdateBegun();
    }

    private static boolean isUnderway(MemberRun member, Step step) {
        return member.is(step, StepState.Status.RUNNING)
                || member.is(step, StepState.Status.FAILED);
    }

    private static boolean isEvacuated(MemberRun member) {
        boolean begun = member.step(Step.EVACUATE).flatMap(StepState::began).isPresent();
        return begun
                && !isUnderway(member, Step.EVACUATE)
                && (member.is(Step.RESTORE, StepState.Status.PENDING)
                        || member.is(Step.RESTORE, StepState.Status.SKIPPED));
    }

    private static void add(
            List<Remark> remarks, RunState run, String key, Predicate<MemberRun> concerned) {
        var names = run.members().stream().filter(concerned).map(MemberRun::name).toList();
        if (!names.isEmpty()) {
            remarks.add(Remark.caution(key, Names.of(names)));
        }
    }
}
