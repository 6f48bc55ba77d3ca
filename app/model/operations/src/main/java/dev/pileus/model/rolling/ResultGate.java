package dev.pileus.model.rolling;

import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.rolling.plan.RunSurvey;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;

/// Pauses the run if the read-back of an evacuation or restore has found a harmful difference, or
/// could not confirm the result. Resuming reads the result again.
final class ResultGate implements AutoCloseable {
    private final RunContext context;
    private Optional<Future<ResultReport>> reread = Optional.empty();

    /// Whether the latest report has paused the run, so that the next call follows a resume.
    private boolean shown;

    ResultGate(RunContext context) {
        this.context = context;
    }

    /// Returns whether the run may go on after a completed step; if not, makes it wait or pause.
    boolean passes(Step step, MemberRun member, ResultReport first) {
        if (isSaved("accepted", step, member)) {
            return true;
        }
        if (shown) {
            shown = false;
            reread = Optional.of(context.cluster().readAgain(first));
        }
        if (reread.filter(one -> !one.isDone()).isPresent()) {
            var gate = Gate.open(Gate.Kind.INSTANCES_BACK, Phrase.of("rollingrun.gate.reading"));
            return context.showWaiting(gate, context.limits().gate());
        }
        var latest = latest(first);
        if (latest.isAsPlanned()) {
            return true;
        }
        shown = true;
        context.journal().save(draft -> draft.accept(Set.of(key("differed", step, member))));
        return pause(step, member, latest.problems().stream().map(ResultFinding::remark).toList());
    }

    /// Returns the report of the last completed reading.
    ResultReport latest(ResultReport first) {
        return reread.filter(one -> one.state() == Future.State.SUCCESS)
                .map(Future::resultNow)
                .orElse(first);
    }

    /// Works as [#passes] for a step whose end this console has not seen. The state before it is
    /// lost, so that an earlier difference cannot be read again.
    boolean passesUnseen(Step step, MemberRun member, RunSurvey survey) {
        if (isSaved("accepted", step, member)) {
            return true;
        }
        if (isSaved("differed", step, member)) {
            var lost = Remark.caution("rollingrun.hold.unread", Names.of(step), member.name());
            return pause(step, member, List.of(lost));
        }
        // Settling checks the instances that are on the member itself.
        var stopped =
                member.instances().stream()
                        .flatMap(key -> survey.image().instance(key).stream())
                        .filter(one -> !one.isUp() && !one.location().equals(member.name()))
                        .map(one -> InstanceKey.of(one).title())
                        .toList();
        return stopped.isEmpty()
                || pause(
                        step,
                        member,
                        List.of(Remark.danger("rollingrun.gate.stopped", Names.of(stopped))));
    }

    private boolean pause(Step step, MemberRun member, List<Remark> problems) {
        return context.askToAccept(
                List.of(member.name()), step, problems, Set.of(key("accepted", step, member)));
    }

    private boolean isSaved(String fact, Step step, MemberRun member) {
        return context.run().baseline().accepts(key(fact, step, member));
    }

    private static String key(String fact, Step step, MemberRun member) {
        return String.join(" ", "result", fact, step.name(), member.name());
    }

    @Override
    public void close() {
        reread.ifPresent(one -> one.cancel(true));
        reread = Optional.empty();
        shown = false;
    }
}
