package dev.pileus.model.backup.restore;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberRole;
import dev.pileus.api.MemberUpdate;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Plans the failure domains, roles, groups, descriptions and keys of members.
///
/// @param mapping the target's members by the old ones
record MemberSettingSteps(
        SavedSettings saved, ClusterImage image, Map<String, String> mapping, RestoreDraft draft) {
    /// The name of the failure domain and of the group that a new member has.
    private static final String DEFAULT = "default";

    /// Returns, by member of the target, the old one whose settings it gets: of several, the one of
    /// the same name, or else the first. A standalone server has the name `""`.
    Map<String, String> predecessors() {
        var old = new TreeSet<>(saved.memberConfig().keySet());
        saved.members().forEach(one -> old.add(one.serverName()));
        var found = new TreeMap<String, String>();
        for (var member : image.members().isEmpty() ? List.of("") : image.memberNames()) {
            var mapped =
                    old.stream()
                            .filter(one ->
                                    one.isEmpty()
                                            || member.isEmpty()
                                            || mapping.getOrDefault(one, one).equals(member))
                            .toList();
            if (!mapped.isEmpty()) {
                found.put(member, mapped.contains(member) ? member : mapped.getFirst());
            }
        }
        return found;
    }

    void add() {
        var predecessors = predecessors();
        var left = new ArrayList<String>();
        for (var old : saved.members()) {
            var name = old.serverName();
            image.member(mapping.getOrDefault(name, name))
                    .filter(one -> name.equals(predecessors.get(one.name())))
                    .ifPresentOrElse(one -> add(old, one.member()), () -> left.add(name));
        }
        if (!left.isEmpty()) {
            draft.add(Remark.caution("backupsettings.left.members", RestoreDraft.some(left)));
        }
    }

    private void add(ClusterMember old, ClusterMember present) {
        var name = present.serverName();
        var assignable = image.capabilities().cluster().assignableRoles();
        var config = new TreeMap<>(old.config());
        config.keySet().removeIf(ServerKeySteps::isMark);
        var wanted =
                new MemberUpdate(
                        old.roles().stream().filter(assignable::contains).toList(),
                        old.failureDomain().equals(DEFAULT) ? "" : old.failureDomain(),
                        old.description(),
                        config,
                        old.groups());
        var unknown =
                old.roles().stream()
                        .filter(role -> !MemberRole.votes(role) && !role.equals(MemberRole.STANDBY))
                        .filter(role -> !assignable.contains(role))
                        .toList();
        if (!unknown.isEmpty()) {
            draft.add(Remark.caution("backupsettings.left.unknown", of(name, unknown)));
        }
        var task = new Merge(name, wanted, present.groups().equals(List.of(DEFAULT)));
        var result = task.into(present.writable());
        var kept = new TreeMap<>(fields(wanted));
        kept.entrySet().removeAll(fields(result).entrySet());
        kept.keySet().removeAll(List.of("roles", "groups"));
        if (!kept.isEmpty()) {
            draft.add(
                    Remark.caution(
                            "backupsettings.left.kept", of(name, List.copyOf(kept.keySet()))));
        }
        var changes =
                ConfigDifference.of(fields(result), fields(present.writable())).stream()
                        .map(key ->
                                config.containsKey(key) ? key : key + "=" + fields(result).get(key))
                        .toList();
        if (!changes.isEmpty()) {
            var action = Phrase.of("backupsettings.step.member");
            draft.add(Phase.SETTINGS, new Step(name, action, RestoreDraft.some(changes), "", task));
        }
    }

    private static Phrase of(String member, List<String> names) {
        return RestoreDraft.some(names.stream().map(one -> one + " (" + member + ")").toList());
    }

    /// Returns the values that are set, by their names in the API.
    private static Map<String, String> fields(MemberUpdate member) {
        var all = new TreeMap<>(member.config());
        all.put("failure_domain", member.failureDomain());
        all.put("description", member.description());
        all.put("roles", String.join("+", new TreeSet<>(member.roles())));
        all.put("groups", String.join("+", new TreeSet<>(member.groups())));
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /// Gives a member the values that it lacks.
    ///
    /// @param ungrouped whether it is in the default group alone, and so may leave it
    record Merge(String member, MemberUpdate wanted, boolean ungrouped) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            context.server().members().change(member, this::into);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(StoredObjects.member(member).gains(StoredValues.of(wanted)));
        }

        MemberUpdate into(MemberUpdate present) {
            var config = new TreeMap<>(wanted.config());
            config.putAll(present.config());
            boolean hasDomain = !List.of("", DEFAULT).contains(present.failureDomain());
            boolean leaves = ungrouped && !wanted.groups().isEmpty();
            return new MemberUpdate(
                    union(present.roles().stream(), wanted.roles()),
                    hasDomain || wanted.failureDomain().isEmpty()
                            ? present.failureDomain()
                            : wanted.failureDomain(),
                    present.description().isEmpty() ? wanted.description() : present.description(),
                    config,
                    union(
                            present.groups().stream()
                                    .filter(one -> !(leaves && one.equals(DEFAULT))),
                            wanted.groups()));
        }

        private static List<String> union(Stream<String> present, List<String> added) {
            return Stream.concat(present, added.stream()).distinct().toList();
        }
    }
}
