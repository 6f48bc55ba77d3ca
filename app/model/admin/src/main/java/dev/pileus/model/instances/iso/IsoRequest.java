package dev.pileus.model.instances.iso;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.StockCommands;
import java.nio.file.Path;
import java.util.List;

/// A request about the installation media of virtual machines.
public sealed interface IsoRequest extends PlanRequest {
    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Uploads a file of this computer as a volume.
    @JsonTypeName("iso.upload")
    record Upload(Entity.Volume subject, Path file) implements IsoRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject).on(subject.location());
        }

        @Override
        public IsoUploadPlan draft(PlanFacts facts) {
            return IsoUploadPlan.of(subject, file, facts.image(), commands(facts));
        }
    }

    /// Removes the device that holds an ISO.
    @JsonTypeName("iso.eject")
    record Eject(InstanceKey instance, String device) implements IsoRequest {
        @Override
        public Entity subject() {
            return new Entity.Instance(instance.project(), instance.name());
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject());
        }

        @Override
        public IsoEjectPlan draft(PlanFacts facts) {
            return IsoEjectPlan.of(instance, device, facts.image(), commands(facts));
        }
    }

    private static StockCommands commands(PlanFacts facts) {
        return new StockCommands(facts.image().server().product(), facts.remote());
    }
}
