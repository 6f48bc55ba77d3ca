package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ClusterGroup;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.members.GroupEdit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// A change of a cluster group.
public sealed interface GroupRequest extends ChangeRequest {
    @Override
    default boolean needsAdministrator() {
        return true;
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
        public GroupEdit draft(ClusterImage image, PlanningContext context) {
            var group = new ClusterGroup(name, description, members, Map.of(), List.of());
            return GroupEdit.of(
                    image, Optional.empty(), Optional.of(group), context.commands(image));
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
        public GroupEdit draft(ClusterImage image, PlanningContext context) {
            var before = current(image, name);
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
                    image, Optional.of(before), Optional.of(after), context.commands(image));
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
        public GroupEdit draft(ClusterImage image, PlanningContext context) {
            return GroupEdit.of(
                    image,
                    Optional.of(current(image, name)),
                    Optional.empty(),
                    context.commands(image));
        }
    }

    /// Returns the named cluster group; an empty one if it is unknown, for which the server then
    /// answers 404.
    private static ClusterGroup current(ClusterImage image, String name) {
        return image.group(name)
                .orElseGet(() -> new ClusterGroup(name, "", List.of(), Map.of(), List.of()));
    }
}
