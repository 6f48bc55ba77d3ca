package dev.pileus.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A container or virtual machine (contract 15.1).
///
/// @param type `container` or `virtual-machine`
/// @param status the server's status text, e.g. `Running`, `Stopped`, `Frozen`, `Error`
/// @param location member that holds it; `none` on a standalone server
/// @param expandedConfig the profiles' keys, overridden by the instance's own
/// @param expandedDevices the profiles' devices, overridden by the instance's own; by name
/// @param state only with `recursion=2`, and not for an offline member
/// @param snapshots only with `recursion=2`, and only where there are some
public record Instance(
        String name,
        String project,
        String type,
        String status,
        int statusCode,
        String location,
        String architecture,
        String description,
        boolean ephemeral,
        boolean stateful,
        List<String> profiles,
        Map<String, String> config,
        Map<String, Map<String, String>> devices,
        Map<String, String> expandedConfig,
        Map<String, Map<String, String>> expandedDevices,
        Instant createdAt,
        Instant lastUsedAt,
        @Nullable InstanceState state,
        @Nullable List<InstanceSnapshot> snapshots) {
    public static final String CONTAINER = "container";
    public static final String VIRTUAL_MACHINE = "virtual-machine";

    /// Config key: what an evacuation does with the instance; `auto` when not set.
    public static final String EVACUATE = "cluster.evacuate";

    /// Volatile key: the member it was evacuated from.
    public static final String EVACUATE_ORIGIN = "volatile.evacuate.origin";

    /// Volatile key: the last power state. Remains `RUNNING` when the instance was stopped other
    /// than on the user's request, e.g. by an evacuation.
    public static final String LAST_POWER = "volatile.last_state.power";

    /// Volatile key: the cluster group that the instance was targeted at.
    public static final String CLUSTER_GROUP = "volatile.cluster.group";

    public Instance {
        name = Absent.text(name);
        project = Absent.text(project);
        type = Absent.text(type);
        status = Absent.text(status);
        location = Absent.text(location);
        architecture = Absent.text(architecture);
        description = Absent.text(description);
        profiles = Absent.list(profiles);
        config = Absent.map(config);
        devices = Absent.maps(devices);
        expandedConfig = Absent.map(expandedConfig);
        expandedDevices = Absent.maps(expandedDevices);
        createdAt = createdAt == null ? Instant.EPOCH : createdAt;
        lastUsedAt = lastUsedAt == null ? Instant.EPOCH : lastUsedAt;
        snapshots = snapshots == null ? null : Absent.list(snapshots);
    }

    public Instance withState(@Nullable InstanceState current) {
        return new Instance(
                name,
                project,
                type,
                status,
                statusCode,
                location,
                architecture,
                description,
                ephemeral,
                stateful,
                profiles,
                config,
                devices,
                expandedConfig,
                expandedDevices,
                createdAt,
                lastUsedAt,
                current,
                snapshots);
    }

    /// Returns the writable fields of the instance, as the body of a `PUT`.
    public InstanceUpdate writable() {
        return new InstanceUpdate(
                architecture, config, devices, ephemeral, profiles, stateful, description, "");
    }

    /// Returns whether the instance runs, which includes one whose guest has reported `Ready`.
    public boolean isRunning() {
        return statusCode == StatusCode.RUNNING || statusCode == StatusCode.READY;
    }

    /// Returns whether the instance can be stopped, which includes a frozen one. Status `Error`, as
    /// reported for instances of an offline member, counts as down.
    public boolean isUp() {
        return statusCode != StatusCode.STOPPED && statusCode != StatusCode.ERROR;
    }

    public boolean isVirtualMachine() {
        return type.equals(VIRTUAL_MACHINE);
    }

    /// Returns the value of a config key of the instance or its profiles; empty when not set.
    public String setting(String key) {
        return expandedConfig.getOrDefault(key, "");
    }

    /// Returns the value of a `volatile.*` key of the instance; empty when not set.
    public String volatileKey(String key) {
        return config.getOrDefault(key, "");
    }

    /// Body of `POST /1.0/instances/NAME`: renames or moves an instance. The capitalised JSON names
    /// are those of Incus and LXD.
    ///
    /// @param migration whether it is to go to another member, pool or project
    /// @param live whether to migrate it while running; ignored for a stopped instance
    /// @param config null to keep the current config
    /// @param devices null to keep the current devices
    /// @param profiles null to keep the current profiles
    /// @param refresh whether to copy a container while it runs, then stop it, transfer what has
    ///   changed meanwhile and start it on the target; needs `instance_refresh_migration`
    public record InstancePost(
            String name,
            boolean migration,
            boolean live,
            boolean instanceOnly,
            String pool,
            String project,
            @JsonProperty("Config") @Nullable Map<String, String> config,
            @JsonProperty("Devices") @Nullable Map<String, Map<String, String>> devices,
            @JsonProperty("Profiles") @Nullable List<String> profiles,
            boolean refresh) {
        public InstancePost {
            name = Absent.text(name);
            pool = Absent.text(pool);
            project = Absent.text(project);
            config = config == null ? null : Absent.map(config);
            devices = devices == null ? null : Absent.maps(devices);
            profiles = profiles == null ? null : Absent.list(profiles);
        }
    }
}
