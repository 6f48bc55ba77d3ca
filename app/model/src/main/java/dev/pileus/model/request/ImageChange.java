package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.ImageImport;
import dev.pileus.model.definitions.ImageNaming;
import java.nio.file.Path;
import java.util.Optional;

/// The import of an image, or a change of its aliases. The alias of an import may be empty.
public sealed interface ImageChange extends ChangeRequest {
    /// Uploads an image from this computer.
    ///
    /// @param rootfs the separate root file system of a split image
    @JsonTypeName("image.upload")
    record Upload(String project, Path file, Optional<Path> rootfs, String alias)
            implements ImageChange {
        @Override
        public Entity subject() {
            return new Entity.Image(project, String.valueOf(file.getFileName()));
        }

        @Override
        public ImageImport draft(ClusterImage image, PlanningContext context) {
            return new ImageImport(
                    new ImageImport.Source.File(file, rootfs),
                    project,
                    alias,
                    context.commands(image));
        }
    }

    /// Has the cluster download an image from a public server.
    ///
    /// @param machine whether the image is for virtual machines
    @JsonTypeName("image.download")
    record Download(String project, String server, String name, boolean machine, String alias)
            implements ImageChange {
        @Override
        public Entity subject() {
            return new Entity.Image(project, name);
        }

        @Override
        public ImageImport draft(ClusterImage image, PlanningContext context) {
            return new ImageImport(
                    new ImageImport.Source.Published(server, name, machine),
                    project,
                    alias,
                    context.commands(image));
        }
    }

    /// Copies an image from another cluster.
    ///
    /// @param cluster the name of a saved connection
    /// @param name an alias there, or the beginning of a fingerprint
    @JsonTypeName("image.copy")
    record Copy(String project, String cluster, String name, String alias) implements ImageChange {
        @Override
        public Entity subject() {
            return new Entity.Image(project, name);
        }

        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return context.imageSources()
                    .flatMap(sources ->
                            sources.clusters().stream()
                                    .filter(saved -> saved.name().equals(cluster))
                                    .findFirst()
                                    .map(saved ->
                                            new ImageImport.Source.Elsewhere(
                                                    saved, name, sources.connector())))
                    .<PlannedChange>map(source ->
                            new ImageImport(source, project, alias, context.commands(image)))
                    .orElseGet(() -> new MissingSubject(cluster));
        }
    }

    /// Adds an alias to an image.
    @JsonTypeName("image.add-alias")
    record AddAlias(Entity.Image subject, String alias) implements ImageChange {
        @Override
        public ImageNaming draft(ClusterImage image, PlanningContext context) {
            return new ImageNaming(subject, alias, false, context.commands(image));
        }
    }

    /// Removes an alias; the image stays.
    @JsonTypeName("image.remove-alias")
    record RemoveAlias(Entity.Image subject, String alias) implements ImageChange {
        @Override
        public ImageNaming draft(ClusterImage image, PlanningContext context) {
            return new ImageNaming(subject, alias, true, context.commands(image));
        }
    }
}
