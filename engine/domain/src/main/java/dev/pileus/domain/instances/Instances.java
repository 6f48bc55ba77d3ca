package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.projects.StoredProject;
import dev.pileus.domain.storage.SharedPools;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Provides instance queries that other features can run within their own transactions.
public final class Instances {
    private Instances() {}

    /// Returns all instances, sorted by project and name.
    public static List<StoredInstance> all(Reader reader) {
        return InstancesRepository.all(reader);
    }

    /// Returns a project's instances, sorted by name.
    public static List<StoredInstance> in(Reader reader, String project) {
        return InstancesRepository.in(reader, project);
    }

    /// Returns a project's instances that use the profile with this row ID, sorted by name.
    public static List<StoredInstance> using(Reader reader, StoredProject project, long profile) {
        return InstancesRepository.using(reader, project.id(), profile);
    }

    /// Returns the instances on the member with this ID.
    public static List<StoredInstance> on(Reader reader, long member) {
        return InstancesRepository.on(reader, member);
    }

    public static Optional<StoredInstance> find(Reader reader, String project, String name) {
        return InstancesRepository.find(reader, project, name);
    }

    /// Finds an instance by its row ID.
    public static Optional<StoredInstance> find(Reader reader, long id) {
        return InstancesRepository.find(reader, id);
    }

    /// Reloads the instance.
    ///
    /// @throws ApiException 404 if it was deleted, or has moved to another member or to another
    ///   project, which the caller may have no right to use
    public static StoredInstance latest(Reader reader, StoredInstance instance) {
        var now = latestInAnyProject(reader, instance);
        if (!now.project().equals(instance.project())) {
            throw new ApiException(404, "Instance not found");
        }
        return now;
    }

    /// Reloads an instance that the caller itself is moving between projects.
    ///
    /// @throws ApiException 404 if it was deleted or has moved to another member
    public static StoredInstance latestInAnyProject(Reader reader, StoredInstance instance) {
        var now =
                find(reader, instance.id())
                        .orElseThrow(() -> new ApiException(404, "Instance not found"));
        if (now.member() != instance.member()) {
            throw new ApiException(
                    404, "The instance has moved to \"%s\"".formatted(now.location()));
        }
        return now;
    }

    /// Returns the latest record of an instance that is complete and on the given member.
    ///
    /// @throws ApiException 404 if there is no such instance
    public static StoredInstance resident(Database database, long member, long id) {
        return database.readLatest(reader -> find(reader, id))
                .filter(found -> found.member() == member && found.whole())
                .orElseThrow(() -> new ApiException(404, "Instance not found"));
    }

    /// Returns the named instance.
    ///
    /// @throws ApiException 404 if it does not exist
    public static StoredInstance known(Reader reader, String project, String name) {
        return find(reader, project, name)
                .orElseThrow(() -> new ApiException(404, "Instance not found"));
    }

    /// Counts a project's instances, including incomplete ones.
    public static int count(Reader reader, StoredProject project) {
        return Math.toIntExact(
                reader.select(
                                "SELECT count(*) AS number FROM instances WHERE project_id = ?",
                                project.id())
                        .only()
                        .number("number"));
    }

    /// Counts the instances by member ID, including incomplete ones. Omits members without any.
    public static Map<Long, Integer> counts(Reader reader) {
        var counts = new HashMap<Long, Integer>();
        reader.select("SELECT node_id, count(*) AS number FROM instances GROUP BY node_id")
                .forEach(row ->
                        counts.put(row.number("node_id"), Math.toIntExact(row.number("number"))));
        return counts;
    }

    /// Returns the names of the storage pools that are ready for use on a member.
    public static List<String> pools(Reader reader, long member) {
        return reader.select(
                        """
                        SELECT p.name FROM storage_pools p
                        JOIN storage_pools_nodes n ON n.storage_pool_id = p.id
                        WHERE p.state = 1 AND n.node_id = ? AND n.state = 1\
                        """,
                        member)
                .list(row -> row.text("name"));
    }

    /// Returns whether an instance's root disk is on a pool that all members share.
    public static boolean hasSharedRoot(Reader reader, StoredInstance instance) {
        return SharedPools.isShared(reader, InstanceVolumes.rootPool(instance.expandedDevices()));
    }

    /// Checks that the project allows the current caller to target a cluster member.
    ///
    /// @throws ApiException 403 if it does not
    public static void requireTargets(StoredProject project) {
        Restrictions.of(project).checkTarget();
    }

    /// Returns the batch that assigns an instance to another member and marks it as complete.
    ///
    /// @param keys local keys to set in the same write; an empty value removes the key
    public static Batch changeMember(
            StoredInstance instance, long member, Map<String, String> keys) {
        return InstanceStatements.changeMember(instance, member, keys);
    }
}
