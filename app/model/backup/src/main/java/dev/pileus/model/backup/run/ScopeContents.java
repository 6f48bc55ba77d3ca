package dev.pileus.model.backup.run;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.Tags;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The instances, custom volumes and buckets of a cluster, and the selection of those in a scope.
///
/// @param volumes at least those that the scope's projects can use, and likewise the buckets
record ScopeContents(
        BackupScope scope,
        List<Project> projects,
        List<StoragePool> pools,
        List<Instance> instances,
        List<BackupCandidate> volumes) {
    private static final String OWN_VOLUMES = "features.storage.volumes";

    /// Marks the short-lived project of a backup's test, which no backup holds.
    private static final String SCRATCH_MARK = "user.pileus.backup.scratch";

    /// Lists the cluster's contents.
    ///
    /// @throws ClientException if not even the projects can be listed
    static ScopeContents read(ServerApi api, Server server, BackupScope scope, SurveyReads reads) {
        var listed = api.projects().list();
        var scratch =
                listed.stream()
                        .filter(one -> one.config().containsKey(SCRATCH_MARK))
                        .map(Project::name)
                        .toList();
        var projects = listed.stream().filter(one -> !scratch.contains(one.name())).toList();
        var pools =
                reads.list("storage-pools", () -> pools(api, projects)).stream()
                        .filter(pool -> !pool.status().equals("Pending"))
                        .toList();
        var volumes =
                Reads.each(
                        owners(projects, scope, OWN_VOLUMES),
                        owner ->
                                pools.stream()
                                        .flatMap(pool -> volumes(api, owner, pool.name(), reads)));
        var buckets =
                Capabilities.of(server).storage().hasBuckets()
                        ? Reads.each(
                                owners(projects, scope, "features.storage.buckets"),
                                owner -> Buckets.list(api, owner, pools, scope, reads))
                        : List.<BackupCandidate>of();
        var instances =
                reads.list("instances", () -> instances(api, projects)).stream()
                        .filter(one -> !scratch.contains(one.project()))
                        .toList();
        return new ScopeContents(
                scope,
                projects,
                pools,
                instances,
                Stream.concat(volumes.stream(), buckets.stream()).toList());
    }

    /// Returns whether a selected instance has left its member since this was read, as it does when
    /// another console's job ends just before a backup begins.
    boolean hasMoved(ServerApi api) {
        var places =
                new SurveyReads()
                        .list("instances", () -> instances(api, projects)).stream()
                                .map(ScopeContents::place)
                                .collect(Collectors.toSet());
        return !selectedInstances().stream().map(ScopeContents::place).allMatch(places::contains);
    }

    private static List<String> place(Instance instance) {
        return List.of(instance.project(), instance.name(), instance.location());
    }

    /// Asks within a project that the client sees, since a request without one means the default.
    private static List<StoragePool> pools(ServerApi api, List<Project> projects) {
        return projects.isEmpty()
                        || projects.stream().anyMatch(one -> one.name().equals(Project.DEFAULT))
                ? api.storagePools().list()
                : api.collections()
                        .list(
                                List.of("storage-pools"),
                                projects.getFirst().name(),
                                StoragePool.class);
    }

    /// LXD 5.0 refuses the list of all projects to a certificate that lacks the default project.
    private static List<Instance> instances(ServerApi api, List<Project> projects) {
        try {
            return api.instances().list();
        } catch (ClientException failed) {
            if (!failed.isUnauthenticated()) {
                throw failed;
            }
            return Reads.each(
                    projects,
                    one ->
                            api
                                    .collections()
                                    .list(List.of("instances"), one.name(), Instance.class)
                                    .stream());
        }
    }

    private static Stream<BackupCandidate> volumes(
            ServerApi api, String project, String pool, SurveyReads reads) {
        return reads
                .list(
                        "storage-pools/" + pool + "/volumes?project=" + project,
                        () -> api.volumes().list(project, pool))
                .stream()
                .map(volume -> BackupCandidate.of(project, pool, volume));
    }

    /// Returns the projects that hold the scope's entities of a feature, such as its profiles.
    List<String> owners(String feature) {
        return owners(projects, scope, feature);
    }

    private static List<String> owners(List<Project> projects, BackupScope scope, String feature) {
        return projects.stream()
                .filter(project -> scope.includesProject(project.name()))
                .map(project -> project.hasOwn(feature) ? project.name() : Project.DEFAULT)
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns the driver of a pool; empty if the pool was not listed.
    String driver(String pool) {
        return pools.stream()
                .filter(listed -> listed.name().equals(pool))
                .map(StoragePool::driver)
                .findFirst()
                .orElse("");
    }

    boolean hasProject(String name) {
        return projects.stream().anyMatch(one -> one.name().equals(name));
    }

    /// Returns all that was listed, also outside the scope.
    List<BackupCandidate> all() {
        return Stream.concat(instances.stream().map(BackupCandidate::of), volumes.stream())
                .toList();
    }

    List<Instance> selectedInstances() {
        return instances.stream().filter(one -> scope.includes(one) || mayBeTagged(one)).toList();
    }

    /// Incus lists the instances of an offline member without their keys. These count as selected,
    /// so that the backup is incomplete.
    private boolean mayBeTagged(Instance instance) {
        return !scope.tags().isEmpty()
                && scope.includesProject(instance.project())
                && BackupCandidate.of(instance).isBare();
    }

    /// Returns the scope's instances and volumes, and the volumes attached to those instances.
    /// Leaves out a dependent volume, which the server puts into its instance's archive.
    List<BackupCandidate> selected() {
        var attachments = attachments();
        var selected = new ArrayList<BackupCandidate>();
        selectedInstances().forEach(one -> selected.add(BackupCandidate.of(one)));
        for (var volume : volumes) {
            var users = attachments.getOrDefault(volume.label(), List.of());
            var inScope = users.stream().filter(one -> scope.includes(one.user())).toList();
            boolean wanted =
                    scope.includes(volume.project(), volume.name())
                            || scope.names().contains(volume.name())
                            || !inScope.isEmpty();
            if (wanted && inScope.stream().noneMatch(Attachment::dependent)) {
                selected.add(
                        users.stream().anyMatch(one -> one.user().isUp())
                                ? volume.asRunning()
                                : volume);
            }
        }
        selected.sort(
                Comparator.comparing(BackupCandidate::kind).thenComparing(BackupCandidate::label));
        return selected;
    }

    /// Returns the volumes that the scope's projects share with the default project, and do not
    /// use.
    List<BackupCandidate> unusedSharedVolumes() {
        if (!scope.takesWholeProjects()) {
            return List.of();
        }
        var attached = attachments().keySet();
        return volumes.stream()
                .filter(one ->
                        !scope.includesProject(one.project()) && !attached.contains(one.label()))
                .toList();
    }

    /// Returns the projects, names and tags of the scope that match nothing.
    List<String> unmatched() {
        var known = projects.stream().map(Project::name).toList();
        var selected = selectedInstances();
        var found =
                new BackupScope(
                        List.of(),
                        Stream.concat(
                                        selected.stream().map(Instance::name),
                                        volumes.stream().map(BackupCandidate::name))
                                .toList(),
                        selected.stream().flatMap(one -> Tags.of(one).stream()).toList());
        var names = Set.copyOf(found.selectors());
        return Stream.concat(
                        scope.projects().stream().filter(one -> !known.contains(one)),
                        scope.selectors().stream().filter(one -> !names.contains(one)))
                .toList();
    }

    record Attachment(Instance user, boolean dependent, boolean readOnly, String path) {}

    /// Returns the users of each volume, by its label. An instance uses the volume on its own
    /// member; without one there, it may mean any of that name.
    Map<String, List<Attachment>> attachments() {
        var byName =
                volumes.stream()
                        .filter(one -> !one.isBucket())
                        .collect(
                                Collectors.groupingBy(
                                        one -> List.of(one.project(), one.pool(), one.name())));
        var owning =
                projects.stream()
                        .filter(one -> one.hasOwn(OWN_VOLUMES))
                        .map(Project::name)
                        .collect(Collectors.toSet());
        var found = new HashMap<String, List<Attachment>>();
        for (var user : instances) {
            var owner = owning.contains(user.project()) ? user.project() : Project.DEFAULT;
            for (var disk : BackupCandidate.disks(user).toList()) {

                var named =
                        volumeNames(disk)
                                .flatMap(name ->
                                        byName
                                                .getOrDefault(
                                                        List.of(
                                                                owner,
                                                                disk.getOrDefault("pool", ""),
                                                                name),
                                                        List.of())
                                                .stream())
                                .toList();
                var local =
                        named.stream().filter(one -> one.member().equals(user.location())).toList();
                var attachment =
                        new Attachment(
                                user,
                                Flags.isOn(disk.getOrDefault("dependent", "")),
                                Flags.isOn(disk.getOrDefault("readonly", "")),
                                disk.getOrDefault("path", ""));
                for (var volume : local.isEmpty() ? named : local) {
                    found.computeIfAbsent(volume.label(), _ -> new ArrayList<>()).add(attachment);
                }
            }
        }
        return found;
    }

    /// Reads a disk's source both as `VOLUME/PATH` of Incus and as `custom/VOLUME` of LXD.
    private static Stream<String> volumeNames(Map<String, String> disk) {
        var parts = disk.getOrDefault("source", "").split("/", -1);
        return Stream.of(parts).limit(parts[0].equals(StorageVolume.CUSTOM) ? 2 : 1);
    }
}
