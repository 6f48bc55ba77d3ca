package dev.pileus.domain.instances.rules;

import dev.pileus.api.Instance;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.groups.GroupsService.GroupUses;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.networks.NetworksService.NetworkUse;
import dev.pileus.domain.profiles.ProfilesService.ProfileUse;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.ProjectContents;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import dev.pileus.domain.storage.StoragePoolsService.PoolUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reports which instances use a profile, pool, network, project or cluster group.
public final class InstanceReferences implements PoolUse, NetworkUse, ProjectContents {
    private static final String NAMES =
            "SELECT o.name AS project, i.name FROM instances i JOIN projects o ON o.id = i.project_id ";

    /// An SQL expression whose value changes whenever a project's instances or any profile change.
    private static final String VERSION =
            """
            (SELECT (SELECT count(*) || ' ' || total(id) || ' ' || total(revision)
                FROM instances WHERE project_id = ?) || (SELECT total(revision) FROM profiles))\
            """;

    @Override
    public List<String> urls(Reader reader, String pool) {
        return Instances.all(reader).stream()
                .filter(instance -> has(instance, "disk", Map.of("pool", pool)))
                .map(StoredInstance::url)
                .toList();
    }

    @Override
    public List<String> urls(Reader reader, StoredProject owner, String network) {
        return Instances.all(reader).stream()
                .filter(instance ->
                        has(instance, "nic", Map.of("network", network))
                                || has(instance, "nic", Map.of("parent", network)))
                .filter(instance ->
                        Projects.owner(reader, instance.project(), Feature.NETWORKS).id()
                                == owner.id())
                .map(StoredInstance::url)
                .toList();
    }

    private static boolean has(StoredInstance instance, String type, Map<String, String> keys) {
        return instance.expandedDevices().values().stream()
                .anyMatch(device ->
                        type.equals(device.get("type"))
                                && device.entrySet().containsAll(keys.entrySet()));
    }

    @Override
    public List<String> urls(Reader reader, StoredProject project) {
        return reader.select(NAMES + "WHERE o.id = ? ORDER BY i.name", project.id())
                .list(InstanceReferences::url);
    }

    @Override
    public Map<String, Long> usage(Reader reader, StoredProject project) {
        var usage = new HashMap<>(ProjectLimits.usage(shares(reader, project.name())));
        usage.put("disk", DiskLimits.of(reader, project).usage());
        return usage;
    }

    @Override
    public Batch checkLimits(Reader reader, StoredProject project, Map<String, String> config) {
        // Reads the version of the instances and profiles before checking them, so that the
        // returned batch fails after any concurrent change.
        var version =
                reader.select("SELECT " + VERSION + " AS version", project.id())
                        .list(row -> row.text("version"))
                        .getFirst();
        ProjectLimits.of(project, config)
                .checkAgainst(shares(reader, project.name()), project.config());
        new DiskLimits(reader, project, config).check();
        var wanted =
                new StoredProject(
                        project.id(),
                        project.name(),
                        project.description(),
                        config,
                        project.revision());
        for (var instance : Instances.in(reader, project.name())) {
            Restrictions.of(wanted).check(instance.expandedConfig(), instance.expandedDevices());
        }
        return Batch.one(
                "UPDATE projects SET revision = revision WHERE id = ? AND " + VERSION + " = ?",
                project.id(),
                project.id(),
                version);
    }

    private static List<ProjectLimits.Share> shares(Reader reader, String project) {
        return Instances.in(reader, project).stream().map(ProjectLimits.Share::of).toList();
    }

    /// Returns the hooks that report a profile's instances and validate changes to the profile.
    public ProfileUse ofProfiles() {
        return new ProfileUse() {
            @Override
            public List<String> urls(Reader reader, long profile) {
                return reader.select(
                                NAMES
                                        + "JOIN instances_profiles u ON u.instance_id = i.id"
                                        + " WHERE u.profile_id = ? ORDER BY o.name, i.name",
                                profile)
                        .list(InstanceReferences::url);
            }

            @Override
            public void checkRestrictions(StoredProject owner, ProfileUpdate wanted) {
                Restrictions.of(owner).checkProfile(wanted.config(), wanted.devices());
            }

            @Override
            public Batch checkChange(Reader reader, long profile, ProfileUpdate wanted) {
                return ProfileChange.check(reader, profile, wanted);
            }
        };
    }

    /// Returns the hooks that report and update the instances that were targeted at a cluster
    /// group.
    public GroupUses ofGroups() {
        return new GroupUses() {
            @Override
            public List<String> urls(Reader reader, String group) {
                return reader.select(
                                NAMES
                                        + "JOIN instances_config c ON c.instance_id = i.id"
                                        + " WHERE c.key = ? AND c.value = ? ORDER BY o.name, i.name",
                                Instance.CLUSTER_GROUP,
                                group)
                        .list(InstanceReferences::url);
            }

            @Override
            public Batch renamed(Reader reader, String group, String newName) {
                return Batch.run(
                        "UPDATE instances_config SET value = ? WHERE key = ? AND value = ?",
                        newName,
                        Instance.CLUSTER_GROUP,
                        group);
            }
        };
    }

    private static String url(Row row) {
        return StoredInstance.url(row.text("project"), row.text("name"));
    }
}
