package dev.pileus.desktop.change;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.shell.WindowNotice.Choice.Role;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.Recheck;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.repair.database.DatabaseRepair;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;

/// Shows the outcomes of changes as notices. A notice keeps its Undo button until the undo starts,
/// so cancelling the undo's dialog does not remove it. FX thread only.
final class PlanNotices {
    private final Shell shell;
    private final RunningPlans running;
    private final Lifetime lifetime;
    private final NoticeCauses causes;

    /// The notices whose follow-up action, such as Undo, was clicked but has not started, by the
    /// changed entity.
    private final Map<Subject, WindowNotice> waiting = new HashMap<>();

    /// Creates the outcome reporter for one connection.
    ///
    /// @param lifetime ends when the cluster is no longer shown; the notices' buttons then do
    ///   nothing
    PlanNotices(
            Shell shell,
            RunningPlans running,
            ObservableValue<ClusterImage> image,
            Lifetime lifetime) {
        this.shell = shell;
        this.running = running;
        this.lifetime = lifetime;
        causes = new NoticeCauses(shell.notices());
        lifetime.follow(image, causes::observe);
    }

    /// The outcome of a change, with the callbacks for the buttons of its notice.
    ///
    /// @param follow runs or proposes the outcome's follow-up
    /// @param details shows the outcome in the dialog
    record Report(
            PlanJob job,
            PlannedChange change,
            Outcome outcome,
            Consumer<FollowUp> follow,
            Runnable details) {}

    /// Removes the notices of earlier attempts at a change.
    void succeeded(PlannedChange change) {
        causes.succeeded(change);
    }

    void tell(Report report) {
        shell.tell(notice(report));
    }

    /// Shows the outcome of a change as a notice without buttons, since the user has left its
    /// cluster.
    void tellUnseen(String cluster, Outcome outcome) {
        shell.notices().add(WindowNotice.of(tone(outcome), outcome.summary()).from(cluster));
    }

    /// Removes an entity's outcome notice when its follow-up action, such as Undo, starts. Hides
    /// the last success, which would cover the progress of the new change.
    void started(Subject subject) {
        shell.hideSuccess();
        Optional.ofNullable(waiting.remove(subject)).ifPresent(shell.notices()::remove);
    }

    /// Runs a notice's follow-up action, such as Undo, and shows the notice again unless that has
    /// started a change.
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
                                next.isUndo() ? Role.UNDO : Role.OTHER,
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
                                Role.OTHER,
                                outcome.isDone() ? () -> follow(report, next.run()) : next.run()))
                .ifPresent(choices::add);
        choices.add(WindowNotice.Choice.details(whileShown(report.details())));
        var notice = new WindowNotice(tone(outcome), outcome.summary(), choices);
        if (report.change().claim().filter(WorkClaim::isShutdown).isPresent()) {
            causes.untilStartup(notice, outcome.isDone());
        }
        if (!outcome.isDone()) {
            causes.untilSuccess(notice, report.change());
        } else if (report.change() instanceof DatabaseRepair repair) {
            causes.untilRemoved(notice, repair.lostMembers());
        }
        return notice;
    }

    private WindowNotice.Choice choice(Phrase title, Role role, Runnable work) {
        return new WindowNotice.Choice(title, role, whileShown(work));
    }

    private Runnable whileShown(Runnable work) {
        return () -> {
            if (!lifetime.hasEnded()) {
                work.run();
            }
        };
    }

    /// Returns the severity of an outcome's notice: danger for a failure, otherwise that of its
    /// first remark, so a completed change is not always green.
    private static Tone tone(Outcome outcome) {
        if (outcome.isPartial()) {
            return Tone.CAUTION;
        }
        return outcome.isDone() || Recheck.suits(outcome)
                ? outcome.remarks().getFirst().tone()
                : Tone.DANGER;
    }
}
