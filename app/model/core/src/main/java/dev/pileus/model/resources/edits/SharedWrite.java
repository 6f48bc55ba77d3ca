package dev.pileus.model.resources.edits;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.Editable;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes the changed fields of a resource, and never overwrites a concurrent change.
///
/// @param base the version that an edit replaces as a whole; empty for an undo or the edit of a
///   form, which need only their own fields to be untouched
public record SharedWrite<S extends Subject, T, U extends Record>(
        Editable<S, T, U> kind,
        S subject,
        List<FieldChange> changes,
        Optional<Versioned<SharedConfig>> base)
        implements Task, Expecting {
    public SharedWrite {
        changes = List.copyOf(changes);
    }

    /// Returns the writable part without the changes. The image may not yet show the edit that an
    /// undo reverts.
    public U before(ClusterImage image) {
        return listedWith(changes.stream().map(FieldChange::reversed).toList(), image);
    }

    /// Returns the writable part with the changes.
    public U after(ClusterImage image) {
        return listedWith(changes, image);
    }

    private U listedWith(List<FieldChange> applied, ClusterImage image) {
        var listed = kind.find(subject, image).map(kind::fields).orElse(new SharedConfig(Map.of()));
        return kind.fromFields(listed.with(applied));
    }

    @Override
    public void run(StepContext context) {
        var server = context.server();
        var present = kind.get(server, subject);
        var fields = kind.fields(present.value());
        if (base.filter(planned -> !matches(planned, new Versioned<>(fields, present.etag())))
                .isPresent()) {
            throw new StepPlan.FailedException(Phrase.of("config.shared.outdated"));
        }
        var conflict = firstConflict(changes.stream(), withMembers(fields, server));
        if (conflict.isPresent()) {
            throw new StepPlan.FailedException(conflict.get());
        }
        if (members().isEmpty() || clusterWide().findAny().isPresent()) {
            kind.update(context, subject, kind.fromFields(fields.with(changes)), present.etag());
        }
        members().forEach(member -> writeAt(member, server));
    }

    /// Writes a member's keys; a failure says so if an earlier request has been saved.
    private void writeAt(String member, ServerApi server) {
        try {
            MemberKeys.write(server, subject, member, changes);
        } catch (ClientException | StepPlan.FailedException failure) {
            if (clusterWide().findAny().isEmpty() && member.equals(members().getFirst())) {
                throw failure;
            }
            throw new StepPlan.FailedException(
                    Phrase.of("forms.plan.partly", subject.name(), member),
                    StepPlan.FailedException.wordsOf(failure));
        }
    }

    private Stream<FieldChange> clusterWide() {
        return changes.stream().filter(change -> !change.is(SharedConfig.Section.MEMBERS));
    }

    private List<String> members() {
        return changes.stream()
                .map(change -> change.field().member())
                .filter(member -> !member.isEmpty())
                .distinct()
                .toList();
    }

    private SharedConfig withMembers(SharedConfig fields, ServerApi server) {
        var all = fields;
        for (var member : members()) {
            all = all.withMember(member, MemberKeys.read(server, subject, member));
        }
        return all;
    }

    /// Reads the stored configuration; blocks.
    SharedConfig read(ServerApi server) {
        return withMembers(kind.fields(kind.get(server, subject).value()), server);
    }

    /// Compares both parts: the ETag tells what the user has edited, and the value what the plan
    /// has shown.
    private static boolean matches(
            Versioned<SharedConfig> planned, Versioned<SharedConfig> present) {
        return planned.value().equals(present.value())
                && (planned.etag().isEmpty() || planned.etag().equals(present.etag()));
    }

    /// Returns which cluster-wide field has been given a third value.
    Optional<Phrase> conflict(SharedConfig present) {
        return firstConflict(clusterWide(), present);
    }

    private static Optional<Phrase> firstConflict(
            Stream<FieldChange> changes, SharedConfig present) {
        return changes.filter(change -> change.conflictsWith(present))
                .findFirst()
                .map(change -> Phrase.of("config.shared.conflict", change.field().name()));
    }

    /// Returns the write that undoes this one.
    ///
    /// @param stored the result, in which the server has replaced values such as `auto`
    SharedWrite<S, T, U> reversed(SharedConfig stored) {
        return new SharedWrite<>(
                kind,
                subject,
                changes.stream()
                        .map(change ->
                                new FieldChange(
                                        change.field(),
                                        stored.get(change.field()),
                                        change.before()))
                        .toList(),
                Optional.empty());
    }

    @Override
    public List<Postcondition> postconditions() {
        var before = SharedConfig.EMPTY.with(changes.stream().map(FieldChange::reversed).toList());
        var stored =
                new Stored(
                        Phrase.verbatim(subject.name()),
                        now -> Optional.of(StoredValues.of(read(now.server()))));
        return List.of(
                stored.has(
                        StoredValues.changed(
                                StoredValues.of(before),
                                StoredValues.of(SharedConfig.EMPTY.with(changes)))));
    }
}
