package dev.pileus.desktop.change;

import dev.pileus.desktop.activity.Activity;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.members.maintenance.MaintenanceRunner;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.Set;

/// Shows the restores that wait for a heartbeat, for which the server has no operation yet, in the
/// activity pane. FX thread only.
final class HeldRestores {
    private final Activity activity;
    private final Lifetime lifetime;
    private final Set<String> members = new HashSet<>();

    HeldRestores(Activity activity, Lifetime lifetime) {
        this.activity = activity;
        this.lifetime = lifetime;
    }

    /// Cancels the wait if the user leaves the cluster, since nothing would show it.
    void follow(RunningPlans.RunningPlan plan) {
        boolean hasOwnRow = plan.run().change().activity().isPresent();
        var subject = plan.job().subject();
        var running = lifetime.child();
        running.follow(
                plan.run().status(),
                status -> {
                    if (status.outcome().isPresent()) {
                        running.close();
                    } else if (plan.run().isAt(MaintenanceRunner.HELD_BACK)) {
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
            running.atEnd(() -> {
                if (plan.run().isAt(MaintenanceRunner.HELD_BACK)) {
                    plan.run().stop();
                }
                activity.forget(plan.id());
                members.remove(member);
            });
        }
    }
}
