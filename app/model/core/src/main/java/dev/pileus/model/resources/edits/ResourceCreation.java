package dev.pileus.model.resources.edits;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.CollectionKind;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// Creates resources of [CollectionKind]s.
public record ResourceCreation(List<Item> items, StockCommands commands, KindReview review)
        implements StepPlan {
    public ResourceCreation {
        items = List.copyOf(items);
    }

    /// One resource to create, with its writable part.
    public record Item(Subject subject, Record content) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            create(ResourceKinds.collectionOf(subject), context.server());
        }

        private <S extends Subject, U extends Record> void create(
                CollectionKind<S, ?, U> kind, ServerApi server) {
            var types = kind.descriptor();
            kind.create(server, types.subject().cast(subject), types.writable().cast(content));
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(created(ResourceKinds.collectionOf(subject)));
        }

        private <S extends Subject, U extends Record> Postcondition created(
                CollectionKind<S, ?, U> kind) {
            var types = kind.descriptor();
            return StoredObjects.editable(kind, types.subject().cast(subject))
                    .isCreatedWith(StoredValues.of(kind.toFields(types.writable().cast(content))));
        }
    }

    public static ResourceCreation of(
            Subject subject, Record content, ClusterImage image, StockCommands commands) {
        var kind = ResourceKinds.collectionOf(subject);
        Optional<Phrase> obstacle =
                kind.isSupported(image)
                        ? kind.find(subject, image)
                                .map(_ -> Phrase.of("definitions.resource.exists", subject.name()))
                        : Optional.of(
                                Phrase.of("definitions.resource.unsupported", kind.extension()));
        return new ResourceCreation(
                List.of(new Item(subject, content)),
                commands,
                obstacle.map(KindReview::refusal)
                        .orElseGet(() -> KindReview.of(subject, Optional.of(content), image)));
    }

    @Override
    public List<Remark> obstacles() {
        return review.obstacles();
    }

    @Override
    public List<Remark> cautions() {
        return review.cautions();
    }

    @Override
    public List<Remark> verdicts() {
        return review.effects();
    }

    @Override
    public String key() {
        return "definitions.resource.";
    }

    @Override
    public List<Object> arguments() {
        var first = items.getFirst().subject();
        var noun = "history.noun." + ResourceKinds.collectionOf(first).eventNoun();
        return List.of(first.name(), items.size(), Phrase.of(noun, first.name()));
    }

    @Override
    public String effectHead() {
        return "definitions.project";
    }

    @Override
    public List<Step> steps() {
        // Plan files hold these arguments.
        var action = Phrase.of(key() + "run", items.getFirst().subject().name(), items.size());
        return items.stream()
                .map(item ->
                        new Step(
                                item.subject().name(),
                                action,
                                Phrase.verbatim(item.subject().project()),
                                "",
                                item))
                .toList();
    }

    @Override
    public Optional<FollowUp> followUp() {
        var subjects = items.stream().map(Item::subject).toList();
        return Optional.of(
                new FollowUp(
                        FollowUp.UNDO, image -> ResourceDeletion.of(subjects, image, commands)));
    }
}
