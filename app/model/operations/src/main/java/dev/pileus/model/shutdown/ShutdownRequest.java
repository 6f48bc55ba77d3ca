package dev.pileus.model.shutdown;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import java.util.List;

/// Stops all instances, puts all members into maintenance, and powers their hosts off.
///
/// @param force whether an instance that outlasts its time for a clean shutdown is stopped by force
@JsonTypeName("cluster.shutdown")
public record ShutdownRequest(boolean force) implements PlanRequest {
    /// Powers a host off. Leaves the order with systemd, so that it is confirmed, and outlives the
    /// login and a bastion that is among the hosts. The last daemons of Incus and LXD retry their
    /// database for minutes once the quorum is gone. They have nothing left to stop or to save, so
    /// they are killed.
    public static final String POWER_OFF =
            "sync && systemd-run -p DefaultDependencies=no sh -c"
                    + " 'sleep 3; systemctl poweroff && sleep 15 && pkill -KILL -x \"incusd|lxd\"'";

    @Override
    public Subject subject() {
        return new Entity.Console();
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(Site.NEED);
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject()).on(facts.image().memberNames());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        return ShutdownPlan.of(this, facts);
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }
}
