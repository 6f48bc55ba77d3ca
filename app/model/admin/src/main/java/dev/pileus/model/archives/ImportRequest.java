package dev.pileus.model.archives;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.nio.file.Path;
import java.util.List;

/// The import of an exported instance or custom volume from a file on this computer.
public sealed interface ImportRequest extends PlanRequest {
    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Creates an instance from a file.
    ///
    /// @param pool empty for the pool that the archive names, or else that of the default profile
    /// @param member empty for the one that receives the request
    @JsonTypeName("archive.import-instance")
    record OfInstance(Entity.Instance subject, Path file, String pool, String member)
            implements ImportRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject)
                    .on(member.isEmpty() ? facts.image().cluster().serverName() : member);
        }

        @Override
        public ImportPlan draft(PlanFacts facts) {
            return ImportPlan.of(subject, file, pool, member, facts.image(), facts.commands());
        }
    }

    /// Creates a custom volume from a file.
    @JsonTypeName("archive.import-volume")
    record OfVolume(Entity.Volume subject, Path file) implements ImportRequest {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject).on(subject.location());
        }

        @Override
        public ImportPlan draft(PlanFacts facts) {
            return ImportPlan.of(
                    subject,
                    file,
                    subject.pool(),
                    subject.location(),
                    facts.image(),
                    facts.commands());
        }
    }
}
