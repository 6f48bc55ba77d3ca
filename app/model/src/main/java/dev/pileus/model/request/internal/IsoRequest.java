package dev.pileus.model.request.internal;

import dev.pileus.model.internal.instances.iso.IsoEjectPlan;
import dev.pileus.model.internal.instances.iso.IsoUploadPlan;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;
import java.nio.file.Path;

/// A request about the installation media of virtual machines.
public sealed interface IsoRequest extends InternalRequest {
    /// Uploads a file of this computer as a volume.
    record Upload(Entity.Volume subject, Path file) implements IsoRequest {
        @Override
        public IsoUploadPlan draft(ClusterImage image, PlanningContext context) {
            return IsoUploadPlan.of(
                    subject,
                    file,
                    image,
                    new StockCommands(image.server().product(), context.remote()));
        }
    }

    /// Removes the device that holds an ISO.
    record Eject(InstanceKey instance, String device) implements IsoRequest {
        @Override
        public Entity subject() {
            return new Entity.Instance(instance.project(), instance.name());
        }

        @Override
        public IsoEjectPlan draft(ClusterImage image, PlanningContext context) {
            return IsoEjectPlan.of(
                    instance,
                    device,
                    image,
                    new StockCommands(image.server().product(), context.remote()));
        }
    }
}
