package dev.pileus.model.members;

import dev.pileus.api.ClusterGroup;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Sends the API requests that create, change or delete a cluster group for a [GroupEdit].
record GroupEditTask(GroupEdit edit) implements Task, Expecting {
    @Override
    public void run(StepContext context) {
        var gone = new ArrayList<String>();
        try {
            run(context.server(), gone);
        } catch (ClientException failure) {
            if (gone.isEmpty()) {
                throw failure;
            }
            var half =
                    new FailedException(
                            Phrase.of(
                                    "groups.half",
                                    String.join(", ", gone),
                                    ErrorTexts.of(failure)));
            half.initCause(failure);
            throw half;
        }
    }

    /// Removes the leaving members from the group, then creates, updates or deletes the group.
    ///
    /// @param gone collects the members removed from the group so far
    private void run(ServerApi server, List<String> gone) {
        var before = edit.before();
        var after = edit.after();
        before.map(ClusterGroup::name)
                .map(name -> server.groups().get(name).value())
                .ifPresent(present ->
                        removeMembers(server, present, leaving(before, after, present), gone));
        if (after.isEmpty()) {
            server.groups().delete(edit.name());
            return;
        }
        var wanted = after.get();
        if (before.isEmpty()) {
            server.groups().create(wanted.name(), wanted.description(), wanted.members());
        } else if (!before.get().name().equals(wanted.name())) {
            server.groups().rename(before.get().name(), wanted.name());
        }
        if (before.isPresent() || !wanted.config().isEmpty()) {
            var present = server.groups().get(wanted.name()).value();
            server.groups().update(merged(before.orElse(GroupEdit.empty()), wanted, present), "");
        }
        if (edit.undoes()) {
            edit.only().stream()
                    .filter(wanted.members()::contains)
                    .forEach(member -> setGroups(server, member, List.of(wanted.name())));
        }
    }

    /// Returns the members to remove: all current ones if the group is deleted.
    private static Set<String> leaving(
            Optional<ClusterGroup> before, Optional<ClusterGroup> after, ClusterGroup present) {
        return after.isEmpty()
                ? Set.copyOf(present.members())
                : GroupEdit.without(GroupEdit.members(before), GroupEdit.members(after));
    }

    /// Applies only the edit's differences to the current group, preserving concurrent changes.
    private static ClusterGroup merged(
            ClusterGroup before, ClusterGroup after, ClusterGroup present) {
        var members = new TreeSet<>(present.members());
        members.removeAll(GroupEdit.without(before.members(), after.members()));
        members.addAll(GroupEdit.without(after.members(), before.members()));
        return new ClusterGroup(
                after.name(),
                after.description().equals(before.description())
                        ? present.description()
                        : after.description(),
                List.copyOf(members),
                after.config().equals(before.config()) ? present.config() : after.config(),
                present.usedBy());
    }

    /// Removes members by updating each one's groups, with `default` as the fallback: the server
    /// would not remove a member from its only group.
    private void removeMembers(
            ServerApi server, ClusterGroup group, Set<String> leaving, List<String> gone) {
        for (var member : leaving) {
            var others = new TreeSet<>(groups(server, member));
            others.remove(group.name());
            setGroups(
                    server,
                    member,
                    others.isEmpty() ? List.of(GroupEdit.DEFAULT) : List.copyOf(others));
            gone.add(member);
        }
    }

    private static List<String> groups(ServerApi server, String member) {
        return server.members().get(member).value().groups();
    }

    private static void setGroups(ServerApi server, String member, List<String> groups) {
        server.members().change(member, old -> old.withGroups(groups));
    }

    @Override
    public List<Postcondition> postconditions() {
        var before = edit.before().map(StoredValues::of).orElse(Map.of());
        return List.of(
                edit.after()
                        .map(after ->
                                stored(after.name())
                                        .has(StoredValues.changed(before, StoredValues.of(after))))
                        .orElseGet(() -> stored(edit.name()).isGone()));
    }

    private static Stored stored(String name) {
        return new Stored(
                Phrase.verbatim(name),
                now -> Optional.of(StoredValues.of(now.server().groups().get(name).value())));
    }
}
