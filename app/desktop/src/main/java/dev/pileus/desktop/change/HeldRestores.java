package dev.pileus.desktop.change;

import dev.pileus.desktop.activity.Activity;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.cluster.state.WaitingRestores;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/// Shows the restores that wait for a heartbeat, for which the server has no operation yet: in the
/// activity pane, and in the member's verdict. FX thread only.
final class HeldRestores {
    private final Activity activity;
    private final Lifetime lifetime;
    private final Set<String> members = new HashSet<>();
    private final Consumer<Record> observations;

    HeldRestores(Activity activity, Consumer<Record> observations, Lifetime lifetime) {
        this.activity = activity;
        this.observations = observations;
        this.lifetime = lifetime;
    }

    /// Keeps the member marked until the plan has ended, since the server's operation appears only
    /// some time after the wait. Cancels the wait if the user leaves the cluster, since nothing
    /// would show it.
    void follow(RunningPlans.RunningPlan plan) {
        boolean hasOwnRow = plan.run().change().activity().isPresent();
        var subject = plan.job().subject();
        var running = lifetime.child();
        running.follow(
                plan.run().status(),
                status -> {
                    if (status.outcome().isPresent()) {
                        running.close();
                    } else if (plan.run().isAt(WaitingRestores.PROGRESS)) {
                        hold(plan, running);
                        var title = Phrase.of("activity.restoring", subject.name());
                        activity.tell(status.work(plan.id(), title).about(subject));
                    } else if (!hasOwnRow && members.contains(subject.name())) {
                        activity.forget(plan.id());
                    }
                });
    }

    private void hold(RunningPlans.RunningPlan plan, Lifetime running) {
        var member = plan.job().subject().name();
        if (members.add(member)) {
            observations.accept(new WaitingRestores(members));
            running.atEnd(() -> {
                if (plan.run().isAt(WaitingRestores.PROGRESS)) {
                    plan.run().stop();
                }
                activity.forget(plan.id());
                members.remove(member);
                observations.accept(new WaitingRestores(members));
            });
        }
    }
}
