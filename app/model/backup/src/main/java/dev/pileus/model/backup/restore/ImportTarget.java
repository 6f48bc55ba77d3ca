package dev.pileus.model.backup.restore;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import java.util.Optional;
import java.util.Set;

/// Where an instance or custom volume is to be created.
///
/// @param member empty on a standalone server, for a volume in a shared pool, and for any member
public record ImportTarget(String project, String name, String pool, String member) {
    InstanceKey key() {
        return new InstanceKey(project, name);
    }

    public Entity.Instance instance() {
        return new Entity.Instance(project, name);
    }

    /// Returns the footprint of creating an instance or volume here.
    public Footprint creating(Entity created) {
        return Footprint.of(Right.CREATE, created).on(member);
    }

    public Entity.Volume volume() {
        return new Entity.Volume(pool, project, name, member);
    }

    ImportTarget on(String other) {
        return new ImportTarget(project, name, pool, other);
    }

    /// Expects an instance here, running or stopped.
    public Postcondition expecting(boolean running) {
        var members = member.isEmpty() ? Set.<String>of() : Set.of(member);
        return ExpectedInstance.moved(
                new InstanceGoal(key(), "", members, false, InstanceGoal.Power.of(running)),
                _ -> false);
    }

    /// Returns the instance that has this name now; blocks.
    Optional<Instance> findInstance(ServerApi server) {
        return Reads.ifFound(() -> server.instances().get(project, name).value());
    }

    /// Returns whether the name survives in an HTTP header, which takes no control character and
    /// loses the white space at its ends. Other characters are sent as UTF-8.
    boolean nameFitsHeader() {
        return !name.matches("(?s)\\p{Z}.*|.*\\p{Cc}.*|.*\\p{Z}");
    }
}
