package dev.pileus.desktop.change;

import dev.pileus.desktop.activity.Activity;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import javafx.beans.value.ObservableValue;

/// Shows running changes in the activity pane, and warns of them before the console quits.
///
/// @param lifetime ends when the cluster is no longer shown
/// @param work the lifetime of the quit warnings; it outlasts `lifetime`, since a change keeps
///   running after the user leaves its cluster
record PlanActivity(
        Activity activity,
        Shell shell,
        ObservableValue<ClusterImage> cluster,
        Lifetime lifetime,
        Lifetime work) {
    PlanActivity {
        lifetime.atEnd(activity.plans()::clear);
    }

    /// Shows a running plan in the activity pane, and warns before quitting, until the plan has
    /// ended.
    void show(RunningPlans.RunningPlan plan) {
        followLink(plan.run());
        var title = plan.run().change().activity();
        title.ifPresent(text -> showActivity(plan, text));
        guardQuitting(
                title.orElseGet(() -> Phrase.verbatim(plan.job().subject().name())), plan.run());
    }

    private void followLink(PlanRun execution) {
        var running = lifetime.child();
        running.follow(cluster, image -> execution.observeLink(image.link()));
        running.follow(
                execution.status(), status -> status.outcome().ifPresent(_ -> running.close()));
    }

    private void showActivity(RunningPlans.RunningPlan plan, Phrase title) {
        var shown = lifetime.child();
        shown.follow(
                plan.run().status(),
                status -> {
                    if (status.outcome().isPresent()) {
                        activity.forget(plan.id());
                        shown.close();
                    } else {
                        activity.tell(status.work(plan.id(), title).about(plan.job().subject()));
                    }
                });
    }

    private void guardQuitting(Phrase title, PlanRun execution) {
        var guard = work.child();
        shell.unfinished()
                .addBackground(Phrase.of("plan.unfinished", title), execution::isRunning, guard);
        guard.follow(execution.status(), status -> status.outcome().ifPresent(_ -> guard.close()));
    }
}
