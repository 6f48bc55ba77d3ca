package dev.pileus.domain.guest;

import dev.pileus.api.Json;
import dev.pileus.api.Project;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.profiles.InstanceOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/// Shows an instance its own `user.*` and `cloud-init.*` keys, its devices, and the metadata that
/// cloud-init needs.
public final class GuestApiService implements GuestApi {
    private static final String CONFIG = "/1.0/config/";
    private static final Reply FORBIDDEN = Reply.error(403, "not authorized");
    private static final Reply NOT_FOUND = Reply.error(404, "not found");

    /// The keys whose change makes cloud-init run again.
    private static final List<String> CLOUD_INIT_KEYS =
            List.of(
                    "cloud-init.network-config",
                    "cloud-init.user-data",
                    "cloud-init.vendor-data",
                    "user.network-config",
                    "user.user-data",
                    "user.vendor-data");

    private final Database database;
    private final ThisMember here;
    private final String hostName;

    /// Creates the service.
    ///
    /// @param hostName the location that a standalone server reports
    public GuestApiService(Database database, ThisMember here, String hostName) {
        this.database = database;
        this.here = here;
        this.hostName = hostName;
    }

    @Override
    public Reply get(String handle, String path) {
        return find(handle)
                .filter(instance -> InstanceOptions.hasGuestApi(instance.expandedConfig()))
                .map(instance -> get(instance, path))
                .orElse(FORBIDDEN);
    }

    private Optional<StoredInstance> find(String handle) {
        var separator = handle.lastIndexOf('_');
        var project = separator < 0 ? Project.DEFAULT : handle.substring(0, separator);
        return database.read(
                        reader -> Instances.find(reader, project, handle.substring(separator + 1)))
                .filter(instance -> instance.member() == here.id());
    }

    private Reply get(StoredInstance instance, String path) {
        return switch (path) {
            case "/" -> json(List.of("/1.0"));
            case "/1.0" ->
                    json(
                            Map.of(
                                    "api_version",
                                    "1.0",
                                    "instance_type",
                                    instance.type(),
                                    "location",
                                    here.isClustered() ? here.name() : hostName,
                                    "state",
                                    "Started"));
            case "/1.0/config" ->
                    json(
                            instance.expandedConfig().keySet().stream()
                                    .filter(GuestApiService::isVisible)
                                    .sorted()
                                    .map(key -> CONFIG + key)
                                    .toList());
            case "/1.0/devices" -> json(devices(instance));
            case "/1.0/meta-data" ->
                    raw(
                            "#cloud-config\ninstance-id: %s\nlocal-hostname: %s\n%s"
                                    .formatted(
                                            instanceId(instance),
                                            instance.name(),
                                            instance.setting("user.meta-data")));
            default ->
                    path.startsWith(CONFIG)
                            ? value(instance, path.substring(CONFIG.length()))
                            : NOT_FOUND;
        };
    }

    private static boolean isVisible(String key) {
        return key.startsWith("user.") || key.startsWith("cloud-init.");
    }

    private static Reply value(StoredInstance instance, String key) {
        if (!isVisible(key)) {
            return FORBIDDEN;
        }
        return instance.expandedConfig().containsKey(key) ? raw(instance.setting(key)) : NOT_FOUND;
    }

    /// Returns the instance's expanded devices, with each NIC's generated MAC address, by which
    /// cloud-init recognizes interfaces.
    private static Map<String, Map<String, String>> devices(StoredInstance instance) {
        var devices = new TreeMap<String, Map<String, String>>();
        instance.expandedDevices()
                .forEach((name, keys) -> {
                    var shown = new TreeMap<>(keys);
                    var address = instance.ownSetting("volatile." + name + ".hwaddr");
                    if ("nic".equals(keys.get("type")) && !address.isEmpty()) {
                        shown.putIfAbsent("hwaddr", address);
                    }
                    devices.put(name, shown);
                });
        return devices;
    }

    /// Returns the instance ID by which cloud-init recognizes a first boot. Unless
    /// `volatile.cloud-init.instance-id` is set, it is derived from the UUID, name, cloud-init keys
    /// and NIC names, so that a change to any of them causes another run.
    private static String instanceId(StoredInstance instance) {
        var fixed = instance.ownSetting("volatile.cloud-init.instance-id");
        if (!fixed.isEmpty()) {
            return fixed;
        }
        var parts = new ArrayList<>(List.of(instance.ownSetting("volatile.uuid"), instance.name()));
        CLOUD_INIT_KEYS.forEach(key -> parts.add(instance.setting(key)));
        instance.expandedDevices().entrySet().stream()
                .filter(device -> "nic".equals(device.getValue().get("type")))
                .map(device -> device.getValue().getOrDefault("name", device.getKey()))
                .sorted()
                .forEach(parts::add);
        return UUID.nameUUIDFromBytes(String.join("\0", parts).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private static Reply json(Object document) {
        return new Reply(
                200, "application/json", Json.mapper().writeValueAsString(document) + "\n");
    }

    private static Reply raw(String text) {
        return new Reply(200, "application/octet-stream", text);
    }
}
