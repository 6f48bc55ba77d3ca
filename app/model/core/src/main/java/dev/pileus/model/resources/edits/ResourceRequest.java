package dev.pileus.model.resources.edits;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.CollectionKind;
import dev.pileus.model.resources.ResourceKinds;
import java.util.List;
import java.util.Optional;

/// A change of resources of a [CollectionKind]. The constructors refuse any other subject, and
/// content that is not the kind's writable part.
public sealed interface ResourceRequest extends PlanRequest {
    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return this instanceof Delete ? List.of() : List.of(new Inspection(subject()));
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    @JsonTypeName("resource.create")
    record Create(Subject subject, Record content) implements ResourceRequest {
        public Create {
            check(subject, content);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject);
        }

        @Override
        public ResourceCreation draft(PlanFacts facts) {
            return ResourceCreation.of(
                    subject, content, inspected(subject, facts), commands(facts));
        }
    }

    /// Replaces the writable part of a resource.
    ///
    /// @param etag of the version that was edited; may be empty
    @JsonTypeName("resource.edit")
    record Edit(Subject subject, Record content, String etag) implements ResourceRequest {
        public Edit {
            check(subject, content);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject);
        }

        @Override
        public SharedEdit draft(PlanFacts facts) {
            return edit(ResourceKinds.collectionOf(subject), inspected(subject, facts));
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
    @JsonTypeName("resource.delete")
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
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.DELETE, subject());
        }

        @Override
        public ResourceDeletion draft(PlanFacts facts) {
            return ResourceDeletion.of(subjects, facts.image(), commands(facts));
        }

        @Override
        public boolean plansRemainder() {
            return true;
        }
    }

    /// What the subject's kind reads for its review.
    record Inspection(Subject subject) implements Need<Optional<Record>> {
        @Override
        public Optional<Record> read(Sources sources, ClusterImage image) {
            return ResourceKinds.collectionOf(subject)
                    .inspect(sources.connection().api(), subject, image);
        }
    }

    private static ClusterImage inspected(Subject subject, PlanFacts facts) {
        return facts.find(new Inspection(subject))
                .orElse(Optional.empty())
                .map(found -> facts.image().withObservation(found))
                .orElse(facts.image());
    }

    private static void check(Subject subject, Record content) {
        if (!ResourceKinds.collectionOf(subject).descriptor().writable().isInstance(content)) {
            throw new IllegalArgumentException(content.getClass() + " does not fit " + subject);
        }
    }

    private static StockCommands commands(PlanFacts facts) {
        return new StockCommands(facts.image().server().product(), facts.remote());
    }
}
