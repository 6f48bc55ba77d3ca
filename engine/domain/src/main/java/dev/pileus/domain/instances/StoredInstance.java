package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Project;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.scriptlet.PlacementRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An instance as it is in the database.
///
/// @param member the row ID of its member in `nodes`
/// @param location the name of that member
/// @param own the editable local configuration, without the profiles' values
/// @param expandedConfig the profiles' keys, overridden by the local ones
/// @param expandedDevices the profiles' devices, overridden by the local ones
/// @param whole false while it is being created or deleted
/// @param revision incremented by every change
public record StoredInstance(
        long id,
        String project,
        String name,
        long member,
        String location,
        String type,
        InstanceUpdate own,
        Map<String, String> expandedConfig,
        Map<String, Map<String, String>> expandedDevices,
        Instant createdAt,
        Instant lastUsedAt,
        boolean whole,
        long revision) {

    /// Returns the name used on the host for paths and the container: `PROJECT_NAME`, or just the
    /// name in the default project. It is unique because instance names contain no underscore.
    public String handle() {
        return handle(project, name);
    }

    public static String handle(String project, String name) {
        return project.equals(Project.DEFAULT) ? name : project + "_" + name;
    }

    public String url() {
        return url(project, name);
    }

    public String snapshotUrl(String snapshot) {
        return Urls.in(project, "instances", name, "snapshots", snapshot);
    }

    public static String url(String project, String name) {
        return Urls.in(project, "instances", name);
    }

    public LifecycleEvent event(String action) {
        return LifecycleEvent.of(action, url()).in(project);
    }

    /// Returns a copy without configuration and devices, so that operations waiting for the
    /// instance's lock do not keep them in memory.
    public StoredInstance reference() {
        return new StoredInstance(
                id,
                project,
                name,
                member,
                location,
                type,
                new InstanceUpdate(
                        "", Map.of(), Map.of(), own.ephemeral(), List.of(), false, "", ""),
                Map.of(),
                Map.of(),
                createdAt,
                lastUsedAt,
                whole,
                revision);
    }

    /// Returns a copy with another project, name and configuration.
    public StoredInstance relocated(
            String newProject, String newName, InstanceUpdate newOwn, Expansion expansion) {
        return new StoredInstance(
                id,
                newProject,
                newName,
                member,
                location,
                type,
                newOwn,
                expansion.config(),
                expansion.devices(),
                createdAt,
                lastUsedAt,
                whole,
                revision);
    }

    /// Returns the value of a key in the expanded configuration, or an empty string if it is unset.
    public String setting(String key) {
        return expandedConfig.getOrDefault(key, "");
    }

    /// Returns the value of a key in the local configuration, or an empty string if it is unset.
    public String ownSetting(String key) {
        return own.config().getOrDefault(key, "");
    }

    /// Returns whether a boolean key is true in the expanded configuration.
    public boolean flag(String key) {
        return Flags.isOn(setting(key));
    }

    /// Returns the value of an integer key in the expanded configuration, or 0 if it is unset.
    public long number(String key) {
        var value = setting(key);
        return value.isEmpty() ? 0 : Long.parseLong(value);
    }

    /// Throws 400 if the instance's files must not be deleted or replaced.
    public void requireUnprotected() {
        if (flag("security.protection.delete")) {
            throw new ApiException(400, "Instance is protected");
        }
    }

    /// Returns whether the last recorded power state is running.
    public boolean wasUp() {
        return ownSetting(Instance.LAST_POWER).equals("RUNNING");
    }

    /// Returns the request that the placement scriptlet receives when this instance is to be moved.
    public PlacementRequest placementRequest(PlacementRequest.Reason reason) {
        return new PlacementRequest(
                reason,
                project,
                new NewInstance(
                        name,
                        type,
                        own.architecture(),
                        InstanceSource.NONE,
                        expandedConfig,
                        expandedDevices,
                        own.profiles(),
                        own.ephemeral(),
                        own.stateful(),
                        own.description(),
                        false));
    }

    /// Returns the API representation without querying the instance's member; its status is always
    /// `Stopped`.
    public Instance withoutState() {
        return shown(PowerState.STOPPED, null, null);
    }

    /// Returns the API representation.
    ///
    /// @param state null if not requested
    /// @param snapshots null if not requested
    Instance shown(
            PowerState power,
            @Nullable InstanceState state,
            @Nullable List<InstanceSnapshot> snapshots) {
        return new Instance(
                name,
                project,
                type,
                power.status(),
                power.code(),
                location,
                own.architecture(),
                own.description(),
                own.ephemeral(),
                own.stateful(),
                own.profiles(),
                own.config(),
                own.devices(),
                expandedConfig,
                expandedDevices,
                createdAt,
                lastUsedAt,
                state,
                snapshots);
    }
}
