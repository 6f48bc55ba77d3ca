package dev.pileus.model.members;

import dev.pileus.api.MemberUpdate;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.model.change.AbsentMembers;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.hosts.services.UplinkGateways;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Changes the failure domain, groups, roles, description or configuration of members. Can be
/// undone.
///
/// @param undoes whether this edit undoes an earlier one
/// @param cautions what the new roles mean for the database
/// @param obstacles why the edit is refused
public record MemberEdit(
        List<Change> changes,
        StockCommands commands,
        boolean undoes,
        List<Remark> cautions,
        List<Remark> obstacles)
        implements StepPlan {
    public MemberEdit {
        changes = List.copyOf(changes);
        cautions = List.copyOf(cautions);
        obstacles = List.copyOf(obstacles);
    }

    /// Plans edits of members' settings, and predicts from the current cluster state how changed
    /// roles affect the cluster database.
    public static MemberEdit of(ClusterImage image, List<Change> changes, StockCommands commands) {
        return of(image, changes, commands, false);
    }

    private static MemberEdit of(
            ClusterImage image, List<Change> changes, StockCommands commands, boolean undoes) {
        var unmarked =
                changes.stream()
                        .filter(Change::touchesCephMarker)
                        .map(change ->
                                new Remark(
                                        Tone.DANGER,
                                        Phrase.of(
                                                "members.edit.ceph",
                                                ServiceAddress.KEY,
                                                change.member()),
                                        Phrase.of("members.edit.ceph.detail")))
                        .toList();
        if (!unmarked.isEmpty()) {
            return new MemberEdit(changes, commands, undoes, List.of(), unmarked);
        }
        var absent = AbsentMembers.toEdit(image, changes.stream().map(Change::member).toList());
        if (!absent.isEmpty()) {
            return new MemberEdit(changes, commands, undoes, List.of(), absent);
        }
        var roles = RoleEffect.of(image, changes);
        var effect = roles.effect().stream().toList();
        return roles.isRefused()
                ? new MemberEdit(changes, commands, undoes, List.of(), effect)
                : new MemberEdit(
                        changes,
                        commands,
                        undoes,
                        Stream.concat(
                                        effect.stream(),
                                        UplinkGateways.effectOf(image, roles.wanted()).stream())
                                .toList(),
                        List.of());
    }

    /// The change of one member. Only the differences are applied, which preserves concurrent
    /// changes to the other values.
    public record Change(String member, MemberUpdate before, MemberUpdate after) {
        private Change reversed() {
            return new Change(member, after, before);
        }

        boolean touchesCephMarker() {
            return !value(before, ServiceAddress.KEY).equals(value(after, ServiceAddress.KEY));
        }

        /// Returns whether the member already has the values that this change sets.
        public boolean isMadeIn(ClusterImage image) {
            return image.member(member).isPresent()
                    && changesOf(image, List.of(member), this::applyTo).isEmpty();
        }

        MemberUpdate applyTo(MemberUpdate present) {
            var config = new LinkedHashMap<>(present.config());
            before.config().keySet().stream()
                    .filter(key -> !after.config().containsKey(key))
                    .forEach(config::remove);
            after.config()
                    .forEach((key, value) -> {
                        if (!value.equals(before.config().get(key))) {
                            config.put(key, value);
                        }
                    });
            return new MemberUpdate(
                    merged(present.roles(), before.roles(), after.roles()),
                    merged(present.failureDomain(), before.failureDomain(), after.failureDomain()),
                    merged(present.description(), before.description(), after.description()),
                    config,
                    merged(present.groups(), before.groups(), after.groups()));
        }

        /// Returns whether the failure domain, description or a key that this change sets no longer
        /// has the value that the change expects.
        boolean isOverwrittenIn(MemberUpdate present) {
            return isOverwritten(
                            before.failureDomain(), after.failureDomain(), present.failureDomain())
                    || isOverwritten(
                            before.description(), after.description(), present.description())
                    || Stream.concat(
                                    before.config().keySet().stream(),
                                    after.config().keySet().stream())
                            .anyMatch(key ->
                                    isOverwritten(
                                            value(before, key),
                                            value(after, key),
                                            value(present, key)));
        }

        private static boolean isOverwritten(String before, String after, String present) {
            return !before.equals(after) && !before.equals(present);
        }

        private static String merged(String present, String before, String after) {
            return before.equals(after) ? present : after;
        }

        private static List<String> merged(
                List<String> present, List<String> before, List<String> after) {
            var merged = new LinkedHashSet<>(present);
            merged.removeAll(added(after, before));
            merged.addAll(added(before, after));
            return List.copyOf(merged);
        }
    }

    /// Puts members into another failure domain.
    public static MemberEdit toDomain(
            ClusterImage image, Collection<String> members, String domain, StockCommands commands) {
        return of(image, members, commands, old -> old.withFailureDomain(domain));
    }

    /// Adds members to a group.
    ///
    /// @param left the group to remove them from; empty for none
    public static MemberEdit toGroup(
            ClusterImage image,
            Collection<String> members,
            String group,
            String left,
            StockCommands commands) {
        return of(
                image,
                members,
                commands,
                old -> {
                    var groups = new TreeSet<>(old.groups());
                    groups.remove(left);
                    groups.add(group);
                    return old.withGroups(List.copyOf(groups));
                });
    }

    private static MemberEdit of(
            ClusterImage image,
            Collection<String> members,
            StockCommands commands,
            UnaryOperator<MemberUpdate> change) {
        return of(image, changesOf(image, members, change), commands);
    }

    /// Applies the same change to each member, skipping those for which it changes nothing.
    public static List<Change> changesOf(
            ClusterImage image, Collection<String> members, UnaryOperator<MemberUpdate> change) {
        var changes = new ArrayList<Change>();
        for (var name : members) {
            image.member(name)
                    .map(one -> one.member().writable())
                    .map(old -> new Change(name, old, change.apply(old)))
                    .filter(one -> !differences(one).isEmpty())
                    .ifPresent(changes::add);
        }
        return List.copyOf(changes);
    }

    @Override
    public String key() {
        return "members.edit.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                changes.stream().map(Change::member).collect(Collectors.joining(", ")),
                changes.size(),
                new Phrase.Joined(
                        " · ",
                        changes.stream()
                                .flatMap(change -> differences(change).stream())
                                .distinct()
                                .toList()));
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    @Override
    public Optional<FollowUp> followUp() {
        return undoes
                ? Optional.empty()
                : Optional.of(
                        new FollowUp(
                                FollowUp.UNDO,
                                image ->
                                        of(
                                                image,
                                                changes.stream().map(Change::reversed).toList(),
                                                commands,
                                                true)));
    }

    @Override
    public List<Step> steps() {
        return changes.stream()
                .map(change ->
                        new Step(
                                change.member(),
                                new Phrase.Joined(" · ", differences(change)),
                                Phrase.verbatim(""),
                                String.join("\n", commands(change)),
                                new Update(change, undoes)))
                .toList();
    }

    private static List<Phrase> differences(Change change) {
        var before = change.before();
        var after = change.after();
        var differences = new ArrayList<Phrase>();
        if (!before.failureDomain().equals(after.failureDomain())) {
            differences.add(
                    Phrase.of(
                            "members.edit.domain", before.failureDomain(), after.failureDomain()));
        }
        differences.addAll(differences("members.edit.groups", before.groups(), after.groups()));
        differences.addAll(differences("members.edit.roles", before.roles(), after.roles()));
        if (!before.description().equals(after.description())) {
            differences.add(Phrase.of("members.edit.description", after.description()));
        }
        Stream.concat(before.config().keySet().stream(), after.config().keySet().stream())
                .distinct()
                .sorted()
                .filter(key -> !value(before, key).equals(value(after, key)))
                .forEach(key -> differences.add(Phrase.verbatim(key + "=" + value(after, key))));
        return differences;
    }

    /// Describes the added and removed names, e.g. "groups + gpu − edge".
    static List<Phrase> differences(String key, List<String> before, List<String> after) {
        var signed =
                Stream.concat(
                                added(before, after).stream().map(name -> "+ " + name),
                                added(after, before).stream().map(name -> "− " + name))
                        .collect(Collectors.joining(" "));
        return signed.isEmpty() ? List.of() : List.of(Phrase.of(key, signed));
    }

    private static Set<String> added(Collection<String> before, Collection<String> after) {
        var added = new LinkedHashSet<>(after);
        added.removeAll(before);
        return added;
    }

    private static String value(MemberUpdate update, String key) {
        return update.config().getOrDefault(key, "");
    }

    /// Returns the equivalent CLI commands. LXD's client can change a member's properties only in
    /// an editor.
    private List<String> commands(Change change) {
        var member = change.member();
        var before = change.before();
        var after = change.after();
        var lines = new ArrayList<String>();
        Map<String, String> properties = new LinkedHashMap<>();
        if (!before.failureDomain().equals(after.failureDomain())) {
            properties.put("failure_domain", after.failureDomain());
        }
        if (!before.description().equals(after.description())) {
            properties.put("description", after.description());
        }
        if (commands.isLxc() && !properties.isEmpty()) {
            lines.add(commands.cluster("edit", member));
        } else {
            properties.forEach((key, value) ->
                    lines.add(commands.cluster("set", member, "-p", key + "=" + value)));
        }
        lines.addAll(commands.regroup(member, before.groups(), after.groups()));
        added(before.roles(), after.roles())
                .forEach(role -> lines.add(commands.cluster("role add", member, role)));
        added(after.roles(), before.roles())
                .forEach(role -> lines.add(commands.cluster("role remove", member, role)));
        Stream.concat(before.config().keySet().stream(), after.config().keySet().stream())
                .distinct()
                .sorted()
                .filter(key -> !value(before, key).equals(value(after, key)))
                .forEach(key ->
                        lines.add(commands.cluster("set", member, key + "=" + value(after, key))));
        return lines;
    }

    /// Applies a change to a member's current settings on the server.
    ///
    /// @param undoes whether this is an undo, which fails rather than overwrite a later change
    private record Update(Change change, boolean undoes) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            context.server()
                    .members()
                    .change(
                            change.member(),
                            present -> {
                                if (undoes && change.isOverwrittenIn(present)) {
                                    throw new FailedException(
                                            Phrase.of("members.edit.overwritten"));
                                }
                                return change.applyTo(present);
                            });
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredObjects.member(change.member())
                            .has(
                                    StoredValues.changed(
                                            StoredValues.of(change.before()),
                                            StoredValues.of(change.after()))));
        }
    }
}
