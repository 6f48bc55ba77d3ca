package dev.pileus.model.request.internal;

import dev.pileus.model.internal.definitions.ResourceCreation;
import dev.pileus.model.internal.definitions.ResourceDeletion;
import dev.pileus.model.internal.edits.SharedEdit;
import dev.pileus.model.internal.resource.CollectionKind;
import dev.pileus.model.internal.resource.ResourceKinds;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.request.DefinitionChange;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.Subject;
import java.util.List;

/// A change of resources of a [CollectionKind]. The constructors refuse any other subject, and
/// content that is not the kind's writable part.
public sealed interface ResourceRequest extends InternalRequest {
    /// Returns the request that deletes a selection of any registered kind.
    static Plannable deletion(Subject selection) {
        return selection instanceof Entity entity
                ? new DefinitionChange.Delete(entity.all())
                : new Delete(List.copyOf(selection.all()));
    }

    @Override
    default boolean needsAdministrator() {
        return subject().all().stream().anyMatch(ResourceKinds::isClusterWide);
    }

    record Create(Subject subject, Record content) implements ResourceRequest {
        public Create {
            check(subject, content);
        }

        @Override
        public ResourceCreation draft(ClusterImage image, PlanningContext context) {
            return ResourceCreation.of(subject, content, image, commands(image, context));
        }
    }

    /// Replaces the writable part of a resource.
    ///
    /// @param etag of the version that was edited; may be empty
    record Edit(Subject subject, Record content, String etag) implements ResourceRequest {
        public Edit {
            check(subject, content);
        }

        @Override
        public SharedEdit draft(ClusterImage image, PlanningContext context) {
            return edit(ResourceKinds.collectionOf(subject), image);
        }

        private <S extends Subject, U extends Record> SharedEdit edit(
                CollectionKind<S, ?, U> kind, ClusterImage image) {
            var types = kind.descriptor();
            return SharedEdit.plan(
                    kind,
                    types.subject().cast(subject),
                    types.writable().cast(content),
                    etag,
                    image);
        }
    }

    /// Deletes one or more resources.
    record Delete(List<Subject> subjects) implements ResourceRequest {
        public Delete {
            subjects = List.copyOf(subjects);
            subjects.forEach(ResourceKinds::collectionOf);
        }

        @Override
        public Subject subject() {
            return Subject.of(subjects).orElseThrow();
        }

        @Override
        public ResourceDeletion draft(ClusterImage image, PlanningContext context) {
            return ResourceDeletion.of(subjects, image, commands(image, context));
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    private static void check(Subject subject, Record content) {
        if (!ResourceKinds.collectionOf(subject).descriptor().writable().isInstance(content)) {
            throw new IllegalArgumentException(content.getClass() + " does not fit " + subject);
        }
    }

    private static StockCommands commands(ClusterImage image, PlanningContext context) {
        return new StockCommands(image.server().product(), context.remote());
    }
}
