package dev.pileus.model.resources.edits;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.EntityKind;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Deletes resources of the registered kinds. Servers refuse to delete those in use.
///
/// @param users for each resource, the number of objects that use it
/// @param review also has an obstacle for each resource whose users are not known
/// @param restorable what the undo creates; empty if there is no undo
public record ResourceDeletion(
        Map<Subject, Integer> users,
        StockCommands commands,
        KindReview review,
        List<ResourceCreation.Item> restorable)
        implements StepPlan {
    public ResourceDeletion {
        users = Map.copyOf(users);

        restorable = List.copyOf(restorable);
    }

    /// Plans the deletion of resources of [CollectionKind]s. Omits those already deleted, unless
    /// all are, so that a retry repeats only the failures.
    public static ResourceDeletion of(
            List<Subject> subjects, ClusterImage image, StockCommands commands) {
        var left =
                subjects.stream()
                        .flatMap(one -> item(ResourceKinds.collectionOf(one), one, image).stream())
                        .toList();
        var users = new HashMap<Subject, Integer>();
        (left.isEmpty() ? subjects.stream() : left.stream().map(ResourceCreation.Item::subject))
                .forEach(one ->
                        users.put(one, countUsers(ResourceKinds.collectionOf(one), one, image)));
        var review =
                subjects.stream()
                        .map(one ->
                                ResourceKinds.collectionOf(one).doubt(image).isPresent()
                                        ? KindReview.refusal(
                                                Phrase.of("definitions.delete.unread", one.name()))
                                        : KindReview.of(one, Optional.empty(), image))
                        .reduce(KindReview.NONE, KindReview::and);
        return new ResourceDeletion(users, commands, review, left);
    }

    /// Plans the deletion of pools, networks, images, profiles or projects, which has no undo.
    /// Omits those already deleted, unless all are.
    public static ResourceDeletion ofEntities(
            List<Entity> entities, ClusterDefinitions now, StockCommands commands) {
        var users = new HashMap<Subject, Integer>();
        for (var entity : entities) {
            if (ResourceKinds.of(entity).orElse(null) instanceof EntityKind<?, ?, ?> kind) {
                usersOfEntity(kind, entity, now).ifPresent(count -> users.put(entity, count));
            } else {
                users.put(entity, 0); // an unknown kind stays in the plan as its obstacle
            }
        }
        if (users.isEmpty()) {
            entities.forEach(entity -> users.put(entity, 0));
        }
        return new ResourceDeletion(users, commands, KindReview.NONE, List.of());
    }

    private static <T> Optional<Integer> usersOfEntity(
            EntityKind<?, T, ?> kind, Entity entity, ClusterDefinitions now) {
        return kind.in(now).stream()
                .filter(resource -> kind.subject(resource).equals(entity))
                .findFirst()
                .map(resource -> kind.usedBy(resource).size());
    }

    private static <T> Optional<ResourceCreation.Item> item(
            ResourceKind<?, T, ?> kind, Subject subject, ClusterImage image) {
        return kind.find(subject, image)
                .map(found -> new ResourceCreation.Item(subject, kind.writable(found)));
    }

    private static <T> int countUsers(
            ResourceKind<?, T, ?> kind, Subject subject, ClusterImage image) {
        return kind.find(subject, image).map(kind::usedBy).map(List::size).orElse(0);
    }

    private Stream<Subject> subjects() {
        return users.keySet().stream().sorted(Comparator.comparing(Subject::name));
    }

    @Override
    public List<Remark> cautions() {
        return review.cautions();
    }

    @Override
    public String key() {
        return "definitions.delete.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(subjects().findFirst().orElseThrow().name(), users.size());
    }

    @Override
    public Phrase subtitle() {
        if (subjects().anyMatch(Entity.StoragePool.class::isInstance)) {
            return Phrase.of("definitions.delete.source");
        }
        return restorable.isEmpty() ? text("subtitle") : Phrase.of("definitions.delete.restorable");
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<Effect>();
        for (var subject : subjects().toList()) {
            ResourceKinds.of(subject)
                    .ifPresent(kind -> effects.addAll(kind.effectsOfDeletion(subject, image)));
        }
        return effects;
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public String effectHead() {
        return "definitions.project";
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        return Stream.concat(
                        review.obstacles().stream(),
                        subjects().flatMap(this::obstacle).map(why -> new Remark(Tone.DANGER, why)))
                .toList();
    }

    private Stream<Phrase> obstacle(Subject subject) {
        if (ResourceKinds.of(subject).isEmpty()) {
            return Stream.of(Phrase.of("definitions.delete.unknown", subject.name()));
        }
        int count = users.getOrDefault(subject, 0);
        return count > 0
                ? Stream.of(Phrase.of("definitions.delete.used", subject.name(), count))
                : Stream.empty();
    }

    @Override
    public Optional<FollowUp> followUp() {
        return restorable.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new FollowUp(
                                FollowUp.UNDO,
                                image ->
                                        new ResourceCreation(
                                                restorable,
                                                commands,
                                                restorable.stream()
                                                        .map(one ->
                                                                KindReview.of(
                                                                        one.subject(),
                                                                        Optional.of(one.content()),
                                                                        image))
                                                        .reduce(
                                                                KindReview.NONE,
                                                                KindReview::and))));
    }

    @Override
    public List<Step> steps() {
        return subjects()
                .flatMap(one -> ResourceKinds.of(one).map(kind -> step(kind, one)).stream())
                .toList();
    }

    private <S extends Subject> Step step(ResourceKind<S, ?, ?> kind, Subject any) {
        var subject = kind.descriptor().subject().cast(any);
        return new Step(
                subject.name(),
                Phrase.of("definitions.delete.kind." + kind.descriptor().id()),
                Phrase.verbatim(subject.project()),
                kind.command("delete", subject, commands),
                new Delete<>(kind, subject));
    }

    private record Delete<S extends Subject>(ResourceKind<S, ?, ?> kind, S subject)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            kind.delete(context.server(), subject);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(StoredObjects.resource(kind, subject).isGone());
        }
    }
}
