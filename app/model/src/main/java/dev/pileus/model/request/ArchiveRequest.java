package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.backup.export.ExportPlan;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.nio.file.Path;
import java.util.Optional;

/// An export to a file on this computer, or an import of such a file.
public sealed interface ArchiveRequest extends ChangeRequest {
    /// Writes an instance or a custom volume to a file, compressed as the file's name says.
    ///
    /// @param replaces whether an existing file may be overwritten
    @JsonTypeName("archive.export")
    record Export(Entity subject, Path file, boolean withSnapshots, boolean replaces)
            implements ArchiveRequest {
        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return subject instanceof Entity.Instance || subject instanceof Entity.Volume
                    ? new ExportPlan(
                            subject,
                            file,
                            withSnapshots,
                            replaces,
                            context.commands(image),
                            Optional.empty())
                    : new MissingSubject(subject.name());
        }
    }

    /// Creates an instance from a file.
    ///
    /// @param pool empty for the pool that the archive names, or else that of the default profile
    /// @param member empty for the one that receives the request
    @JsonTypeName("archive.import-instance")
    record ImportInstance(Entity.Instance subject, Path file, String pool, String member)
            implements ArchiveRequest {
        @Override
        public ImportPlan draft(ClusterImage image, PlanningContext context) {
            return ImportPlan.of(subject, file, pool, member, image, context.commands(image));
        }
    }

    /// Creates a custom volume from a file.
    @JsonTypeName("archive.import-volume")
    record ImportVolume(Entity.Volume subject, Path file) implements ArchiveRequest {
        @Override
        public ImportPlan draft(ClusterImage image, PlanningContext context) {
            return ImportPlan.of(
                    subject,
                    file,
                    subject.pool(),
                    subject.location(),
                    image,
                    context.commands(image));
        }
    }
}
