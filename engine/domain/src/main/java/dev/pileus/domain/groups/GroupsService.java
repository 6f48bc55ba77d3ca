package dev.pileus.domain.groups;

import dev.pileus.api.ApiException;
import dev.pileus.api.ClusterGroup;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.Revision;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.options.Options;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Lists, creates, updates, renames and deletes cluster groups (contract 10). Refusals are
/// [ApiException]s. Safe for use by many threads.
public final class GroupsService {
    private final Database database;
    private final GroupUses uses;
    private final EventHub events;

    public GroupsService(Database database, GroupUses uses, EventHub events) {
        this.database = database;
        this.uses = uses;
        this.events = events;
    }

    /// Returns all groups, sorted by name.
    ///
    /// @throws ApiException 400 if the server is not clustered
    public List<ClusterGroup> list() {
        return database.read(reader -> {
            requireCluster(reader);
            return GroupsRepository.all(reader).stream()
                    .map(group -> shown(reader, group))
                    .toList();
        });
    }

    public ClusterGroup get(String name) {
        return database.read(reader -> {
            requireCluster(reader);
            return shown(reader, known(reader, name));
        });
    }

    public void create(ClusterGroup wanted) {
        GroupNames.check(wanted.name());
        database.change(reader -> {
            requireCluster(reader);
            requireFree(reader, wanted.name());
            var group =
                    new Group(
                            0,
                            wanted.name(),
                            wanted.description(),
                            List.of(),
                            config(wanted.config()));
            var batch = Batch.builder().add(GroupsRepository.insert(group));
            batch.add(move(reader, group, wanted.members()));
            return batch.build();
        });
        publish("cluster-group-created", wanted.name());
    }

    /// Changes description, members and config.
    ///
    /// @param change may throw to refuse; called again after a concurrent change
    public void update(String name, UnaryOperator<ClusterGroup> change) {
        database.change(reader -> {
            requireCluster(reader);
            var revision = Revision.of(reader, "cluster_groups", "name", name);
            var group = known(reader, name);
            var wanted = change.apply(shown(reader, group));
            var batch =
                    Batch.builder()
                            .add(
                                    GroupsRepository.update(
                                            group.with(
                                                    wanted.description(), config(wanted.config()))))
                            .add(move(reader, group, wanted.members()));
            revision.map(Revision::next).ifPresent(batch::add);
            return batch.build();
        });
        publish("cluster-group-updated", name);
    }

    /// Renames a group and updates the references to it.
    ///
    /// @throws ApiException 400 for an invalid name, 403 for the default group, 404 if the group
    ///   does not exist, 409 if the name is taken
    public void rename(String name, String newName) {
        database.change(reader -> {
            requireCluster(reader);
            var group = known(reader, name);
            if (group.isDefault()) {
                throw new ApiException(403, "The \"default\" group cannot be renamed");
            }
            GroupNames.check(newName);
            requireFree(reader, newName);
            return Batch.builder()
                    .add(GroupsRepository.rename(group, newName))
                    .add(uses.renamed(reader, name, newName))
                    .build();
        });
        events.publish(
                LifecycleEvent.of("cluster-group-renamed", url(newName)).with("old_name", name));
    }

    /// Deletes a group.
    ///
    /// @throws ApiException 400 if it has members or is in use, 403 for the default group, 404 if
    ///   it does not exist
    public void delete(String name) {
        database.change(reader -> {
            requireCluster(reader);
            var group = known(reader, name);
            if (group.isDefault()) {
                throw new ApiException(403, "The 'default' cluster group cannot be deleted");
            }
            if (!group.members().isEmpty()) {
                throw new ApiException(400, "Only empty cluster groups can be removed");
            }
            if (!uses.urls(reader, name).isEmpty()) {
                throw new ApiException(400, "Cluster group is currently in use");
            }
            return GroupsRepository.delete(group);
        });
        publish("cluster-group-deleted", name);
    }

    private void publish(String action, String group) {
        events.publish(LifecycleEvent.of(action, url(group)));
    }

    private static String url(String group) {
        return Urls.of("cluster", "groups", group);
    }

    private ClusterGroup shown(Reader reader, Group group) {
        return group.shown(uses.urls(reader, group.name()));
    }

    /// Returns a batch that replaces the group's members; 400 if a member would be left without a
    /// group.
    private static Batch move(Reader reader, Group group, List<String> wanted) {
        var ids = GroupsRepository.memberIds(reader);
        var names = new LinkedHashSet<>(wanted);
        names.stream()
                .filter(name -> !ids.containsKey(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new ApiException(404, "Cluster member \"" + name + "\" not found");
                });
        var batch = Batch.builder();
        names.stream()
                .filter(name -> !group.members().contains(name))
                .forEach(name -> batch.add(GroupsRepository.enter(group.name(), idOf(ids, name))));
        leavers(reader, group, names)
                .forEach(name -> batch.add(GroupsRepository.leave(group.name(), idOf(ids, name))));
        return batch.build();
    }

    private static long idOf(Map<String, Long> ids, String name) {
        return ids.getOrDefault(name, -1L);
    }

    private static List<String> leavers(Reader reader, Group group, Set<String> staying) {
        var elsewhere =
                GroupsRepository.all(reader).stream()
                        .filter(other -> !other.name().equals(group.name()))
                        .flatMap(other -> other.members().stream())
                        .collect(Collectors.toSet());
        var leavers = group.members().stream().filter(name -> !staying.contains(name)).toList();
        for (var name : leavers) {
            if (!elsewhere.contains(name)) {
                throw new ApiException(
                        400,
                        "Cannot remove %s from group as member needs to belong to at least one group"
                                .formatted(name));
            }
        }
        return leavers;
    }

    private static Map<String, String> config(Map<String, String> wanted) {
        var present = Options.present(wanted);
        GroupConfig.check(present);
        return present;
    }

    private static Group known(Reader reader, String name) {
        return GroupsRepository.find(reader, name)
                .orElseThrow(() -> new ApiException(404, "Cluster_group not found"));
    }

    private static void requireFree(Reader reader, String name) {
        if (GroupsRepository.find(reader, name).isPresent()) {
            throw new ApiException(409, "Name \"" + name + "\" already in use");
        }
    }

    private static void requireCluster(Reader reader) {
        if (!GroupsRepository.isClustered(reader)) {
            throw new ApiException(400, "This server is not clustered");
        }
    }

    /// Validates the configuration keys of a group (contract 10).
    static final class GroupConfig {
        private static final Pattern CPU =
                Pattern.compile("instances\\.vm\\.cpu\\.[a-z0-9_]+\\.(baseline|flags)");

        private GroupConfig() {}

        static void check(Map<String, String> config) {
            for (var key : config.keySet()) {
                if (!key.startsWith("user.") && !CPU.matcher(key).matches()) {
                    throw new ApiException(
                            400, "Invalid cluster group configuration key \"" + key + "\"");
                }
            }
        }
    }

    /// Validates group names, which must be usable in `?target=@NAME` and
    /// `/1.0/cluster/groups/NAME`.
    private static final class GroupNames {
        private GroupNames() {}

        static void check(String name) {
            Urls.requireSegment("Cluster group", name);
            if (name.contains(" ")) {
                throw new ApiException(400, "Cluster group names may not contain spaces");
            }
            if (name.startsWith("@")
                    || name.equals(".")
                    || name.equals("..")
                    || name.chars()
                            .anyMatch(letter ->
                                    Character.isISOControl(letter)
                                            || Character.isWhitespace(letter))) {
                throw new ApiException(400, "Invalid cluster group name: \"" + name + "\"");
            }
        }
    }

    /// Reports what uses a cluster group besides its members: instances that are bound to it, and
    /// projects that are restricted to it.
    @FunctionalInterface
    public interface GroupUses {
        /// Combines several [GroupUses] into one, which lists the users of a cluster group, and
        /// updates their references to a renamed group, by calling each of them.
        static GroupUses of(GroupUses... uses) {
            var all = List.of(uses);
            return new GroupUses() {
                @Override
                public List<String> urls(Reader reader, String group) {
                    return all.stream().flatMap(use -> use.urls(reader, group).stream()).toList();
                }

                @Override
                public Batch renamed(Reader reader, String group, String newName) {
                    var batch = Batch.builder();
                    all.forEach(use -> batch.add(use.renamed(reader, group, newName)));
                    return batch.build();
                }
            };
        }

        /// Returns the URLs of the objects that use the group, such as `/1.0/instances/i1`.
        List<String> urls(Reader reader, String group);

        /// Returns a batch that updates the references to a renamed group.
        default Batch renamed(Reader reader, String group, String newName) {
            return Batch.empty();
        }
    }
}
