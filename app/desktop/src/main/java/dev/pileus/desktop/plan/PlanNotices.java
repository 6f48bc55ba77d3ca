package dev.pileus.desktop.plan;

import dev.pileus.desktop.Lifetime;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reports the outcomes of changes. A notice keeps its undo until the undo starts, so cancelling
/// the undo's dialog does not use it up. FX thread only.
final class PlanNotices {
    private final Shell shell;
    private final RunningPlans running;
    private final Lifetime lifetime;

    /// The notices whose follow-up was chosen but has not started, by subject.
    private final Map<Entity, WindowNotice> waiting = new HashMap<>();

    /// @param lifetime ends when the cluster is no longer shown; the choices then do nothing
    PlanNotices(Shell shell, RunningPlans running, Lifetime lifetime) {
        this.shell = shell;
        this.running = running;
        this.lifetime = lifetime;
    }

    /// The notice for an outcome, with what its buttons do.
    ///
    /// @param follow runs or proposes the outcome's follow-up
    /// @param details shows the outcome in the dialog
    record Report(PlanJob job, Outcome outcome, Consumer<FollowUp> follow, Runnable details) {}

    void tell(Report report) {
        shell.tell(notice(report));
    }

    /// Reports an outcome without choices, since its cluster is no longer shown.
    void tellUnseen(String cluster, Outcome outcome) {
        var text = new Phrase.Joined(": ", List.of(Phrase.verbatim(cluster), outcome.summary()));
        shell.tell(WindowNotice.of(tone(outcome), text));
    }

    /// Removes the notice whose follow-up is starting.
    void started(Entity subject) {
        Optional.ofNullable(waiting.remove(subject)).ifPresent(shell.notices()::remove);
    }

    /// Runs a follow-up, and shows the report again unless that has started a change.
    void follow(Report report, Runnable followUp) {
        int before = running.started();
        followUp.run();
        if (running.started() == before) {
            var notice = notice(report);
            Optional.ofNullable(waiting.put(report.job().subject(), notice))
                    .ifPresent(shell.notices()::remove);
            shell.tell(notice);
        }
    }

    private WindowNotice notice(Report report) {
        var outcome = report.outcome();
        var choices = new ArrayList<WindowNotice.Choice>();
        outcome.followUp()
                .map(next ->
                        choice(
                                next.title(),
                                () -> follow(report, () -> report.follow().accept(next))))
                .ifPresent(choices::add);
        report.job()
                .options()
                .getFirst()
                .next()
                .apply(outcome)
                .map(next ->
                        choice(
                                next.title(),
                                outcome.isDone() ? () -> follow(report, next.run()) : next.run()))
                .ifPresent(choices::add);
        choices.add(choice(WindowNotice.DETAILS, report.details()));
        return new WindowNotice(tone(outcome), outcome.summary(), choices);
    }

    private WindowNotice.Choice choice(Phrase title, Runnable work) {
        return new WindowNotice.Choice(
                title,
                () -> {
                    if (!lifetime.hasEnded()) {
                        work.run();
                    }
                });
    }

    /// A change that was made is green only if its result says so.
    private static Tone tone(Outcome outcome) {
        return outcome.isDone() ? outcome.remarks().getFirst().tone() : Tone.DANGER;
    }
}
