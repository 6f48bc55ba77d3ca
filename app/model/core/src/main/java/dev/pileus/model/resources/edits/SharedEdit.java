package dev.pileus.model.resources.edits;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.resources.Editable;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Secrets;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The plan for an edit of a resource that instances use: the difference, its effect on each
/// instance, and the undo.
///
/// @param doubts why the list of users may be incomplete
/// @param commands the same change for the stock client; may be empty
public record SharedEdit(
        SharedWrite<?, ?, ?> write,
        List<User> users,
        List<Phrase> doubts,
        KindReview review,
        String commands)
        implements StepPlan {
    private static final Logger LOG = LoggerFactory.getLogger(SharedEdit.class);

    public SharedEdit {
        users = List.copyOf(users);
        doubts = List.copyOf(doubts);
    }

    /// An instance that uses the resource.
    ///
    /// @param impacts only the disruptive ones, if there are any
    public record User(InstanceKey instance, List<Impact> impacts) {
        public User {
            boolean disrupted = impacts.stream().anyMatch(Impact::disrupts);
            impacts =
                    impacts.stream().filter(one -> one.disrupts() == disrupted).distinct().toList();
        }

        public boolean isDisrupted() {
            return impacts.stream().anyMatch(Impact::disrupts);
        }

        PlanSheet.Row row(Messages messages) {
            var text =
                    impacts.isEmpty()
                            ? Phrase.of("config.impact.none")
                            : new Phrase.Joined(", ", impacts.stream().map(Impact::text).toList());
            return new PlanSheet.Row(
                    instance,
                    instance.title(),
                    messages.text(text),
                    "",
                    "",
                    "",
                    isDisrupted() ? Tone.CAUTION : Tone.OK);
        }
    }

    /// Plans the replacement of a configuration; empty if it needs no review, since it attaches
    /// nothing and is known to reach no instance other than the edited one.
    ///
    /// @param etag of the version that was edited; may be empty
    public static <S extends Subject, T, U extends Record> Optional<SharedEdit> of(
            Editable<S, T, U> kind, S subject, U update, String etag, ClusterImage image) {
        return Optional.of(plan(kind, subject, update, etag, image))
                .filter(plan -> plan.needsReview(image));
    }

    private boolean needsReview(ClusterImage image) {
        boolean reaches =
                subject() instanceof Entity.Instance
                        ? users.stream().anyMatch(User::isDisrupted)
                        : !users.isEmpty();
        return reaches
                || !doubts.isEmpty()
                || !new AttachmentEffects(write.changes(), image).concerned().isEmpty();
    }

    /// Plans the replacement of a configuration, whether or not instances use it.
    public static <S extends Subject, T, U extends Record> SharedEdit plan(
            Editable<S, T, U> kind, S subject, U update, String etag, ClusterImage image) {
        var wanted = kind.toFields(update);
        var before = kind.find(subject, image).map(kind::fields).orElse(wanted);
        return of(
                new SharedWrite<>(
                        kind,
                        subject,
                        before.changesTo(wanted),
                        Optional.of(new Versioned<>(before, etag))),
                image);
    }

    /// Plans a write of single fields.
    public static <S extends Subject, T> SharedEdit of(
            SharedWrite<S, T, ?> write, ClusterImage image) {
        var kind = write.kind();
        var subject = write.subject();
        var attachments = new AttachmentEffects(write.changes(), image);
        var forecast = attachments.forecast(subject, write.before(image), write.after(image));
        var others = attachments.unexplained();
        var doubts = new LinkedHashSet<>(kind.doubts(subject, image));
        attachments.concerned().forEach(one -> one.doubt(image).ifPresent(doubts::add));
        var users =
                kind.users(subject, image).stream()
                        .map(one ->
                                new User(
                                        InstanceKey.of(one),
                                        Stream.concat(
                                                        kind
                                                                .impacts(
                                                                        subject, one, others, image)
                                                                .stream(),
                                                        forecast.apply(one).stream())
                                                .toList()))
                        .sorted(
                                Comparator.comparing((User user) -> !user.isDisrupted())
                                        .thenComparing(
                                                user -> user.instance().title(),
                                                NaturalOrder.IGNORING_CASE))
                        .toList();
        var obstacle =
                kind.find(subject, image)
                        .map(kind::fields)
                        .map(write::conflict)
                        .orElseGet(() ->
                                Optional.of(Phrase.of("config.shared.unlisted", subject.name())));
        return new SharedEdit(
                write,
                users,
                doubts.stream().map(one -> describe(one, image)).toList(),
                obstacle.map(KindReview::refusal).orElseGet(() -> review(write, image)),
                "");
    }

    private static <S extends Subject, T, U extends Record> KindReview review(
            SharedWrite<S, T, U> write, ClusterImage image) {
        var kind = write.kind();
        var after =
                kind.find(write.subject(), image)
                        .map(listed -> kind.fromFields(kind.fields(listed).with(write.changes())));
        return kind.review(write.subject(), after, image);
    }

    /// Names the list itself if the part under which its doubt is filed has been read.
    private static Phrase describe(Doubt doubt, ClusterImage image) {
        var key = doubt instanceof Doubt.Pending ? "status.doubt.pending" : "status.doubt.unread";
        return ResourceKinds.COLLECTIONS.stream()
                .filter(kind -> image.isCurrent(kind.descriptor().part()))
                .filter(kind -> kind.doubt(image).equals(Optional.of(doubt)))
                .findFirst()
                .map(kind -> Phrase.of(key, Phrase.of("status.part." + kind.descriptor().id())))
                .orElseGet(() -> DoubtTexts.of(doubt));
    }

    public Subject subject() {
        return write.subject();
    }

    /// Returns a copy with further remarks.
    public SharedEdit with(KindReview more) {
        return new SharedEdit(write, users, doubts, review.and(more), commands);
    }

    public SharedEdit withCommands(String lines) {
        return new SharedEdit(write, users, doubts, review, lines);
    }

    /// Returns whether only single fields are written, as by an undo or a form.
    public boolean isPartial() {
        return write.base().isEmpty();
    }

    @Override
    public List<Remark> obstacles() {
        return review.obstacles();
    }

    @Override
    public List<Remark> verdicts() {
        return review.effects();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<>(new EditDisruptions(users).effects(write, image));
        effects.addAll(effectsOfKind(write, image));
        return effects;
    }

    private static <S extends Subject> List<Effect> effectsOfKind(
            SharedWrite<S, ?, ?> write, ClusterImage image) {
        return write.kind().effectsOfEdit(write.subject(), write.changes(), image);
    }

    @Override
    public String key() {
        return "config.plan.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(subject().name());
    }

    @Override
    public Phrase subtitle() {
        var sentences = new ArrayList<>(AttachmentEffects.describe(write.changes()));
        sentences.add(
                subject() instanceof Entity.Instance
                        ? Phrase.of("forms.plan.subtitle")
                        : Phrase.of("config.shared.subtitle", users.size()));
        return sentences.size() == 1 ? sentences.getFirst() : new Phrase.Joined(" ", sentences);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(subject().name(), text("step"), Phrase.verbatim(""), commands, write));
    }

    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        var step = steps().getFirst();
        return Stream.concat(
                        write.changes().stream()
                                .flatMap(change -> differences(change, step, messages)),
                        users.stream().map(user -> user.row(messages)))
                .toList();
    }

    /// Returns one row for each value that differs, with secrets hidden.
    private static Stream<PlanSheet.Row> differences(
            FieldChange change, Step step, Messages messages) {
        if (change.is(SharedConfig.Section.LISTS)) {
            return items(change).stream()
                    .map(text ->
                            new PlanSheet.Row(
                                    step,
                                    change.field().name(),
                                    messages.text(text),
                                    "",
                                    "",
                                    "",
                                    Tone.OK));
        }
        return change.keys().stream()
                .map(key -> {
                    var name = change.field().name() + (key.isEmpty() ? "" : "." + key);
                    var values =
                            Phrase.of(
                                    "settings.plan.values",
                                    Secrets.shown(name, change.before().getOrDefault(key, "")),
                                    Secrets.shown(name, change.after().getOrDefault(key, "")));
                    return new PlanSheet.Row(
                            step, name, messages.text(values), "", "", "", Tone.OK);
                });
    }

    /// Returns the items that a list loses and gains, or else its new order.
    private static List<Phrase> items(FieldChange change) {
        var before = SharedConfig.items(change.before());
        var after = SharedConfig.items(change.after());
        var lines =
                Stream.concat(
                                before.stream()
                                        .filter(one -> !after.contains(one))
                                        .map(one -> Phrase.of("config.list.removed", one)),
                                after.stream()
                                        .filter(one -> !before.contains(one))
                                        .map(one -> Phrase.of("config.list.added", one)))
                        .toList();
        return lines.isEmpty()
                ? List.of(Phrase.of("config.list.order", String.join("; ", after)))
                : lines;
    }

    @Override
    public boolean isNoticed() {
        return write.changes().stream()
                .anyMatch(change -> !change.is(SharedConfig.Section.DESCRIPTION));
    }

    @Override
    public List<Remark> cautions() {
        var cautions = new ArrayList<>(review.cautions());
        cautions.addAll(new EditDisruptions(users).cautions());
        if (!doubts.isEmpty() && isNoticed()) {
            cautions.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("config.shared.more"),
                            new Phrase.Joined(" ", doubts)));
        }
        return cautions;
    }

    /// Offers the undo also after a failure that has left the change in place: Incus saves a
    /// profile before it updates the instances.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome = StepPlan.super.run(context, progress);
        var stored = stored(context.server());
        boolean saved =
                outcome.isDone()
                        || stored.filter(now -> now.with(write.changes()).equals(now)).isPresent();
        if (!saved || write.changes().isEmpty()) {
            return outcome;
        }
        var remarks = new ArrayList<>(outcome.remarks());
        if (!outcome.isDone()) {
            remarks.set(
                    0,
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("config.shared.partly", subject().name()),
                            remarks.getFirst().detail()));
        }
        var undo =
                write.reversed(
                        stored.orElseGet(() -> new SharedConfig(Map.of()).with(write.changes())));
        return new Outcome(
                outcome.isDone(),
                remarks,
                outcome.states(),
                Optional.of(new FollowUp(FollowUp.UNDO, image -> of(undo, image))));
    }

    private Optional<SharedConfig> stored(ServerApi server) {
        try {
            return Optional.of(write.read(server));
        } catch (ClientException unread) {
            LOG.warn("{} could not be read after its edit", subject().name(), unread);
            return Optional.empty();
        }
    }
}
