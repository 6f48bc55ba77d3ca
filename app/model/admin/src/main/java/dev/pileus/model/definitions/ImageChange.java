package dev.pileus.model.definitions;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The import of an image, or a change of its aliases. The alias of an import may be empty. It
/// occupies no member: an image belongs to none, and an import that is cut off leaves nothing.
public sealed interface ImageChange extends PlanRequest {
    @Override
    Entity subject();

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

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
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject());
        }

        @Override
        public ImageImport draft(PlanFacts facts) {
            return new ImageImport(
                    new ImageImport.Source.File(file, rootfs), project, alias, facts.commands());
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
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject());
        }

        @Override
        public ImageImport draft(PlanFacts facts) {
            return new ImageImport(
                    new ImageImport.Source.Published(server, name, machine),
                    project,
                    alias,
                    facts.commands());
        }
    }

    /// Copies an image from another cluster.
    ///
    /// @param cluster the name of a saved connection
    /// @param name an alias there, or the beginning of a fingerprint
    @JsonTypeName("image.copy")
    record Copy(String project, String cluster, String name, String alias)
            implements ImageChange, Need<Optional<ImageImport.Source>> {
        @Override
        public Entity subject() {
            return new Entity.Image(project, name);
        }

        @Override
        public List<Need<?>> needs(ClusterImage image) {
            return List.of(this);
        }

        /// Finds the saved connection, without opening it.
        @Override
        public Optional<ImageImport.Source> read(Sources sources, ClusterImage image) {
            return sources.book().connections().stream()
                    .filter(saved -> saved.name().equals(cluster))
                    .findFirst()
                    .map(saved ->
                            new ImageImport.Source.Elsewhere(saved, name, sources.connector()));
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject());
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            return facts.find(this)
                    .orElse(Optional.empty())
                    .<PlannedChange>map(
                            source -> new ImageImport(source, project, alias, facts.commands()))
                    .orElseGet(() -> new MissingSubject(cluster));
        }
    }

    /// Adds an alias to an image.
    @JsonTypeName("image.add-alias")
    record AddAlias(Entity.Image subject, String alias) implements ImageChange {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.ADD_ALIAS, subject());
        }

        @Override
        public ImageNaming draft(PlanFacts facts) {
            return new ImageNaming(subject, alias, false, facts.commands());
        }
    }

    /// Removes an alias; the image stays.
    @JsonTypeName("image.remove-alias")
    record RemoveAlias(Entity.Image subject, String alias) implements ImageChange {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.REMOVE_ALIAS, subject());
        }

        @Override
        public ImageNaming draft(PlanFacts facts) {
            return new ImageNaming(subject, alias, true, facts.commands());
        }
    }
}
