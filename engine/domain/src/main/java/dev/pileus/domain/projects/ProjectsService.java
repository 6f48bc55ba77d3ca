package dev.pileus.domain.projects;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Project;
import dev.pileus.api.Project.NewProject;
import dev.pileus.api.Project.ProjectState;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.options.Options;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Lists, creates, updates, renames and deletes projects (contract 18). Refusals are
/// [ApiException]s. Safe for use by many threads.
public final class ProjectsService {
    private static final String POOL_LIMIT = "limits.disk.pool.";
    private static final List<String> LIMITED =
            List.of(
                    "containers",
                    "cpu",
                    "disk",
                    "instances",
                    "memory",
                    "networks",
                    "processes",
                    "virtual-machines");

    private final Database database;
    private final List<ProjectContents> tenants;
    private final EventHub events;

    /// Creates the service that manages projects.
    ///
    /// @param tenants one for each kind of resource that projects contain, such as instances or
    ///   profiles
    public ProjectsService(Database database, List<ProjectContents> tenants, EventHub events) {
        this.database = database;
        this.tenants = List.copyOf(tenants);
        this.events = events;
    }

    /// Returns all projects, sorted by name.
    public List<Project> list() {
        return database.read(reader ->
                ProjectsRepository.all(reader).stream()
                        .map(project -> shown(reader, project))
                        .toList());
    }

    public Project get(String name) {
        return database.read(reader -> shown(reader, Projects.known(reader, name)));
    }

    public void create(NewProject wanted) {
        ProjectNames.check(wanted.name());
        var config = new TreeMap<>(Options.present(wanted.config()));
        Arrays.stream(Feature.values())
                .filter(Feature::isUsual)
                .forEach(feature -> config.putIfAbsent(feature.key(), "true"));
        ProjectOptions.check(config);
        database.change(reader -> {
            checkGroups(reader, config);
            checkPools(reader, Map.of(), config);
            requireFree(reader, wanted.name());
            return Batch.builder()
                    .add(ProjectsRepository.insert(wanted.name(), wanted.description(), config))
                    .add(furnish(wanted.name(), config))
                    .build();
        });
        events.publish(event("project-created", wanted.name()));
    }

    /// Updates a project's description and configuration.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void update(String name, UnaryOperator<ConfigUpdate> edit) {
        database.change(reader -> {
            var project = Projects.known(reader, name);
            var wanted = edit.apply(new ConfigUpdate(project.description(), project.config()));
            var config = Options.present(wanted.config());
            ProjectOptions.check(config);
            checkGroups(reader, config);
            checkPools(reader, project.config(), config);
            var batch =
                    Batch.builder()
                            .add(ProjectsRepository.update(project, wanted.description(), config));
            if (!ProjectOptions.limits(config).equals(ProjectOptions.limits(project.config()))
                    || !ProjectOptions.restrictions(config)
                            .equals(ProjectOptions.restrictions(project.config()))) {
                tenants.forEach(tenant -> batch.add(tenant.checkLimits(reader, project, config)));
            }
            if (changesFeatures(reader, project, config)) {
                batch.add(ProjectsRepository.stillEmpty(project)).add(furnish(name, config));
            }
            return batch.build();
        });
        events.publish(event("project-updated", name));
    }

    /// Runs the checks of [#rename] without changing anything.
    public void checkRename(String name, String newName) {
        database.readLatest(reader -> renamable(reader, name, newName));
    }

    /// Renames an empty project.
    ///
    /// @throws ApiException 400 if it is not empty or the name is invalid, 403 for the default
    ///   project, 404 if it does not exist, 409 if the name is taken
    public void rename(String name, String newName) {
        database.change(
                reader -> ProjectsRepository.rename(renamable(reader, name, newName), newName));
        events.publish(event("project-renamed", newName).with("old_name", name));
    }

    private StoredProject renamable(Reader reader, String name, String newName) {
        var project = Projects.known(reader, name);
        if (project.isDefault()) {
            throw new ApiException(403, "The 'default' project cannot be renamed");
        }
        ProjectNames.check(newName);
        requireFree(reader, newName);
        if (!isEmpty(reader, project)) {
            throw new ApiException(400, "Only empty projects can be renamed");
        }
        return project;
    }

    /// Deletes an empty project.
    ///
    /// @throws ApiException 400 if it is not empty, 403 for the default project, 404 if it does not
    ///   exist
    public void delete(String name) {
        database.change(reader -> {
            var project = Projects.known(reader, name);
            if (project.isDefault()) {
                throw new ApiException(403, "The 'default' project cannot be deleted");
            }
            if (!isEmpty(reader, project)) {
                throw new ApiException(400, "Only empty projects can be removed");
            }
            return ProjectsRepository.delete(project);
        });
        events.publish(event("project-deleted", name));
    }

    private static LifecycleEvent event(String action, String project) {
        return LifecycleEvent.of(action, Urls.of("projects", project)).in(project);
    }

    private boolean changesFeatures(
            Reader reader, StoredProject project, Map<String, String> config) {
        var changed =
                Arrays.stream(Feature.values())
                        .filter(feature -> project.has(feature) != feature.isIn(config))
                        // As in Incus, zones can be enabled in a project that is in use.
                        .filter(feature ->
                                feature != Feature.NETWORK_ZONES
                                        || project.has(feature)
                                        || project.isDefault())
                        .findFirst();
        if (changed.isEmpty()) {
            return false;
        }
        if (project.isDefault()) {
            throw new ApiException(400, "You can't change the features of the default project");
        }
        if (!isEmpty(reader, project)) {
            throw new ApiException(
                    400,
                    "Project feature \"%s\" cannot be %s on non-empty projects"
                            .formatted(
                                    changed.get().key(),
                                    project.has(changed.get()) ? "disabled" : "enabled"));
        }
        return true;
    }

    private Batch furnish(String name, Map<String, String> config) {
        var batch = Batch.builder();
        tenants.forEach(tenant -> batch.add(tenant.furnish(name, config)));
        return batch.build();
    }

    private boolean isEmpty(Reader reader, StoredProject project) {
        return tenants.stream().allMatch(tenant -> tenant.obstacles(reader, project).isEmpty());
    }

    /// Returns the limit and the usage of each resource that a project can limit.
    public ProjectState state(Project project) {
        var usage = new HashMap<String, Long>();
        database.read(reader -> {
            var stored = Projects.known(reader, project.name());
            tenants.forEach(tenant -> usage.putAll(tenant.usage(reader, stored)));
            return stored;
        });
        var shares = new TreeMap<String, ProjectState.Share>();
        for (var resource : LIMITED) {
            shares.put(
                    resource,
                    new ProjectState.Share(
                            ProjectOptions.limit(project.config(), resource),
                            usage.getOrDefault(resource, 0L)));
        }
        return new ProjectState(shares);
    }

    /// Returns the 404 error for a project that does not exist or that the caller may not see.
    public static ApiException unknown() {
        return Projects.unknown();
    }

    private Project shown(Reader reader, StoredProject project) {
        return new Project(
                project.name(),
                project.description(),
                new TreeMap<>(project.config()),
                tenants.stream()
                        .flatMap(tenant -> tenant.urls(reader, project).stream())
                        .sorted()
                        .toList());
    }

    private static void checkGroups(Reader reader, Map<String, String> config) {
        var groups = config.get(ProjectOptions.RESTRICTED_GROUPS);
        if (groups == null) {
            return;
        }
        for (var group : groups.split(",", -1)) {
            if (!ProjectsRepository.isGroup(reader, group.strip())) {
                throw ProjectOptions.refusal(
                        ProjectOptions.RESTRICTED_GROUPS,
                        "Cluster group \"%s\" doesn't exist".formatted(group.strip()));
            }
        }
    }

    /// Rejects a new or changed `limits.disk.pool.NAME` key for a storage pool that does not exist.
    /// An unchanged key is accepted even if its pool has been deleted.
    private static void checkPools(
            Reader reader, Map<String, String> before, Map<String, String> after) {
        after.forEach((key, value) -> {
            if (key.startsWith(POOL_LIMIT) && !value.equals(before.get(key))) {
                var pool = key.substring(POOL_LIMIT.length());
                if (reader.select("SELECT 1 FROM storage_pools WHERE name = ?", pool).isEmpty()) {
                    throw ProjectOptions.refusal(
                            key, "Storage pool \"%s\" doesn't exist".formatted(pool));
                }
            }
        });
    }

    private static void requireFree(Reader reader, String name) {
        if (Projects.find(reader, name).isPresent()) {
            throw new ApiException(409, "A project named \"%s\" already exists".formatted(name));
        }
    }

    /// Validates project names, which appear in URLs and as prefixes of other objects' names.
    private static final class ProjectNames {
        private static final Set<String> RESERVED = Set.of("*", "all");

        private ProjectNames() {}

        static void check(String name) {
            if (name.isEmpty()) {
                throw new ApiException(400, "No name provided");
            }
            Urls.requireShort(name);
            refuseIf(name.contains("/"), "Project names may not contain slashes");
            refuseIf(name.chars().anyMatch(c -> c <= ' '), "Project names may not contain spaces");
            refuseIf(name.contains("_"), "Project names may not contain underscores");
            refuseIf(
                    name.contains("'") || name.contains("\""),
                    "Project names may not contain quotes");
            refuseIf(RESERVED.contains(name), "Reserved project name");
            // Rejects a leading dot: the project name becomes part of directory names, and those
            // that start with a dot are reserved for the daemon.
            refuseIf(name.startsWith("."), "Invalid project name \"%s\"".formatted(name));
        }

        private static void refuseIf(boolean wrong, String text) {
            if (wrong) {
                throw new ApiException(400, text);
            }
        }
    }
}
