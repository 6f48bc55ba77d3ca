package dev.pileus.model.members;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ClusterGroup;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// A change of a cluster group. It occupies the members that join or leave, since a group decides
/// where instances may go.
public sealed interface GroupRequest extends PlanRequest {
    @Override
    Entity subject();

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Creates a group.
    @JsonTypeName("group.create")
    record Create(String name, String description, List<String> members) implements GroupRequest {
        public Create {
            members = List.copyOf(members);
        }

        @Override
        public Entity subject() {
            return new Entity.Group(name);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.ADMINISTER, subject()).on(members);
        }

        @Override
        public GroupEdit draft(PlanFacts facts) {
            var group = new ClusterGroup(name, description, members, Map.of(), List.of());
            return GroupEdit.of(
                    facts.image(), Optional.empty(), Optional.of(group), facts.commands());
        }
    }

    /// Renames a cluster group or changes its description or members, and keeps everything else.
    ///
    /// @param newName equal to `name` to keep it
    /// @param description empty to keep it
    @JsonTypeName("group.edit")
    record Edit(
            String name,
            String newName,
            Optional<String> description,
            List<String> added,
            List<String> removed)
            implements GroupRequest {
        public Edit {
            added = List.copyOf(added);
            removed = List.copyOf(removed);
        }

        @Override
        public Entity subject() {
            return new Entity.Group(newName);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.ADMINISTER, subject()).on(added).on(removed);
        }

        @Override
        public GroupEdit draft(PlanFacts facts) {
            var before = current(facts.image(), name);
            var members = new TreeSet<>(before.members());
            members.addAll(added);
            removed.forEach(members::remove);
            var after =
                    new ClusterGroup(
                            newName,
                            description.orElse(before.description()),
                            List.copyOf(members),
                            before.config(),
                            before.usedBy());
            return GroupEdit.of(
                    facts.image(), Optional.of(before), Optional.of(after), facts.commands());
        }

        /// Returns the request for the differences between two states of a group.
        public static Edit between(ClusterGroup before, ClusterGroup after) {
            return new Edit(
                    before.name(),
                    after.name(),
                    Optional.of(after.description())
                            .filter(text -> !text.equals(before.description())),
                    after.members().stream()
                            .filter(one -> !before.members().contains(one))
                            .toList(),
                    before.members().stream()
                            .filter(one -> !after.members().contains(one))
                            .toList());
        }
    }

    /// Deletes a group. Members that are in no other group go to `default`.
    @JsonTypeName("group.delete")
    record Delete(String name) implements GroupRequest {
        @Override
        public Entity subject() {
            return new Entity.Group(name);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.ADMINISTER, subject())
                    .on(current(facts.image(), name).members());
        }

        @Override
        public GroupEdit draft(PlanFacts facts) {
            return GroupEdit.of(
                    facts.image(),
                    Optional.of(current(facts.image(), name)),
                    Optional.empty(),
                    facts.commands());
        }
    }

    /// Returns the named cluster group; an empty one if it is unknown, for which the server then
    /// answers 404.
    private static ClusterGroup current(ClusterImage image, String name) {
        return image.group(name)
                .orElseGet(() -> new ClusterGroup(name, "", List.of(), Map.of(), List.of()));
    }
}
