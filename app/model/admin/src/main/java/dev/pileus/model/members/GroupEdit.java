package dev.pileus.model.members;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Project;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates, changes or deletes a cluster group. Can be undone.
///
/// @param before empty for a new group
/// @param after empty if the group is deleted
/// @param others the other groups of each affected member before the original edit; a member needs
///   at least one, so one without any moves to `default` when it leaves
/// @param projects the projects whose `restricted.cluster.groups` names the group being deleted
/// @param undoes whether this edit reverts another one
public record GroupEdit(
        Optional<ClusterGroup> before,
        Optional<ClusterGroup> after,
        Map<String, List<String>> others,
        List<String> projects,
        StockCommands commands,
        boolean undoes)
        implements StepPlan {
    public static final String DEFAULT = "default";
    private static final String RESTRICTION = "restricted.cluster.groups";

    public static GroupEdit of(
            ClusterImage image,
            Optional<ClusterGroup> before,
            Optional<ClusterGroup> after,
            StockCommands commands) {
        var name = before.map(ClusterGroup::name).orElse("");
        var others =
                Stream.concat(members(before).stream(), members(after).stream())
                        .distinct()
                        .flatMap(member -> image.member(member).stream())
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        MemberImage::name,
                                        member ->
                                                member.member().groups().stream()
                                                        .filter(group -> !group.equals(name))
                                                        .toList()));
        var projects =
                after.isPresent()
                        ? List.<String>of()
                        : before.map(group -> projects(group.name(), image)).orElse(List.of());
        return new GroupEdit(before, after, others, projects, commands, false);
    }

    private static List<String> projects(String group, ClusterImage image) {
        return image.definitions().projects().stream()
                .filter(project ->
                        List.of(project.config().getOrDefault(RESTRICTION, "").split(", *", -1))
                                .contains(group))
                .map(Project::name)
                .toList();
    }

    /// Returns whether the edit needs confirmation: it deletes a group that restricted projects
    /// place their instances in.
    @Override
    public boolean isNoticed() {
        return !projects.isEmpty();
    }

    @Override
    public boolean isDestructive() {
        return isNoticed();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return projects.isEmpty() ? List.of() : List.of(Effect.deletedDefinition(name()));
    }

    @Override
    public List<Remark> cautions() {
        return projects.isEmpty()
                ? List.of()
                : List.of(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of(
                                        "groups.delete.projects",
                                        String.join(", ", projects),
                                        projects.size()),
                                Phrase.of("groups.delete.projects.detail", RESTRICTION)));
    }

    /// Returns the affected members for which the edited group is the only cluster group.
    Set<String> only() {
        return others.entrySet().stream()
                .filter(member -> member.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    String name() {
        return after.or(() -> before).map(ClusterGroup::name).orElseThrow();
    }

    static Set<String> without(Collection<String> some, Collection<String> others) {
        var rest = new TreeSet<>(some);
        rest.removeAll(others);
        return rest;
    }

    static Set<String> members(Optional<ClusterGroup> group) {
        return group.map(one -> Set.copyOf(one.members())).orElse(Set.of());
    }

    @Override
    public String key() {
        return before.isEmpty()
                ? "groups.create."
                : after.isEmpty() ? "groups.delete." : "groups.edit.";
    }

    @Override
    public List<Object> arguments() {
        var differences = differences();
        return List.of(name(), new Phrase.Joined(" · ", differences), differences.size());
    }

    private List<Phrase> differences() {
        var old = before.orElse(empty());
        var now = after.orElse(empty());
        var differences = new ArrayList<Phrase>();
        if (!old.name().equals(now.name())) {
            differences.add(Phrase.of("groups.edit.name", old.name(), now.name()));
        }
        differences.addAll(
                MemberEdit.differences("groups.edit.members", old.members(), now.members()));
        if (!old.description().equals(now.description())) {
            differences.add(Phrase.of("members.edit.description", now.description()));
        }
        return differences;
    }

    @Override
    public List<Step> steps() {
        var leaving = without(members(before), members(after));
        leaving.retainAll(only());
        return List.of(
                new Step(
                        name(),
                        Phrase.of(key() + "run"),
                        leaving.isEmpty()
                                ? Phrase.verbatim("")
                                : Phrase.of("groups.toDefault", String.join(", ", leaving)),
                        String.join("\n", lines()),
                        new GroupEditTask(this)));
    }

    @Override
    public Optional<FollowUp> followUp() {
        return undoes
                ? Optional.empty()
                : Optional.of(
                        new FollowUp(
                                FollowUp.UNDO,
                                new GroupEdit(
                                        /* before= */ after,
                                        /* after= */ before,
                                        others,
                                        List.of(),
                                        commands,
                                        true)));
    }

    private List<String> lines() {
        var lines = new ArrayList<String>();
        if (before.isEmpty()) {
            lines.add(commands.cluster("group create", name()));
        } else if (after.isPresent() && !before.get().name().equals(name())) {
            lines.add(commands.cluster("group rename", before.get().name(), name()));
        }
        without(members(after), members(before)).forEach(member -> lines.addAll(joining(member)));
        without(members(before), members(after))
                .forEach(member ->
                        lines.add(
                                only().contains(member)
                                        ? commands.cluster("group assign", member, DEFAULT)
                                        : commands.cluster("group remove", member, name())));
        if (after.isEmpty()) {
            lines.add(commands.cluster("group delete", name()));
        }
        return lines;
    }

    private List<String> joining(String member) {
        var groups = others.get(member);
        return groups == null
                ? List.of(commands.cluster("group add", member, name()))
                : commands.regroup(
                        member, groups, Stream.concat(groups.stream(), Stream.of(name())).toList());
    }

    /// Returns a blank placeholder for a group that does not exist yet.
    public static ClusterGroup empty() {
        return new ClusterGroup("", "", List.of(), Map.of(), List.of());
    }
}
