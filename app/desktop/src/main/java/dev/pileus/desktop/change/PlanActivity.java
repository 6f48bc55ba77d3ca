package dev.pileus.desktop.change;

import dev.pileus.desktop.activity.Activity;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.value.ObservableValue;
import javafx.util.Duration;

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
        follow(plan.run());
        var title = plan.run().change().activity();
        title.ifPresent(text -> showActivity(plan, text));
        guardQuitting(
                title.orElseGet(() -> Phrase.verbatim(plan.job().subject().name())), plan.run());
    }

    /// Tells a run the time and the state of the connection, until it ends.
    private void follow(PlanRun execution) {
        var running = lifetime.child();
        var clock =
                new Timeline(
                        new KeyFrame(
                                Duration.seconds(1),
                                _ -> execution.tick(shell.messages().get().moments().now())));
        clock.setCycleCount(Animation.INDEFINITE);
        clock.play();
        running.atEnd(clock::stop);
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
