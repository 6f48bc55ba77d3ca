package dev.pileus.domain.profiles;

import dev.pileus.api.ApiException;
import dev.pileus.database.Reader;
import dev.pileus.domain.Urls;
import dev.pileus.domain.networks.NicAddresses;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.UnsupportedKeys;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.proxies.ProxyDevice;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Validates the devices of profiles and instances. Error messages match those of LXD and Incus.
public final class Devices {
    private static final Set<String> NIC_TYPES = Set.of("bridged", "macvlan", "p2p", "physical");

    /// The NIC types that LXD or Incus supports but this server does not.
    private static final Set<String> UNSUPPORTED_NICS = Set.of("ipvlan", "ovn", "routed", "sriov");

    private static final List<String> FLAGS = List.of("readonly", "recursive", "required", "shift");

    private static final Pattern INTERFACE =
            Pattern.compile("(?!(lo|all|default|\\.{1,2})$)[^\\s/:%]+");

    /// The maximum length of a Linux interface name.
    private static final int LONGEST_NAME = 15;

    private static final Pattern MAC =
            Pattern.compile("(?!00(:00){5})[0-9a-fA-F]{2}(:[0-9a-fA-F]{2}){5}");

    private final KnownNetworks networks;
    private final Function<Map<String, String>, Optional<String>> host;

    /// Creates a validator.
    ///
    /// @param host returns an error message if this host's liblxc or kernel rejects a configuration
    public Devices(KnownNetworks networks, Function<Map<String, String>, Optional<String>> host) {
        this.networks = networks;
        this.host = host;
    }

    /// Rejects the first invalid device, and a configuration with which no instance would start on
    /// this host.
    ///
    /// @param project the project whose networks the devices may use
    /// @param config the configuration of the same profile or instance
    /// @throws ApiException 400
    public void check(
            Reader reader,
            String project,
            Map<String, String> config,
            Map<String, Map<String, String>> devices) {
        var complaint = host.apply(config);
        if (complaint.isPresent()) {
            throw new ApiException(400, complaint.get());
        }
        requireDistinct(devices);
        new TreeMap<>(devices)
                .forEach((name, keys) -> {
                    try {
                        check(reader, project, name, keys);
                    } catch (ApiException refusal) {
                        throw new ApiException(
                                refusal.status(),
                                "Device validation failed for \"%s\": %s"
                                        .formatted(name, refusal.text()));
                    }
                });
    }

    /// Rejects two devices with the same path, and two NICs with the same interface name.
    ///
    /// @throws ApiException 400
    public static void requireDistinct(Map<String, Map<String, String>> devices) {
        var paths = new HashSet<String>();
        var interfaces = new HashSet<String>();
        new TreeMap<>(devices)
                .forEach((name, keys) -> {
                    var path = keys.getOrDefault("path", "");
                    if ("disk".equals(keys.get("type")) && !path.isEmpty() && !paths.add(path)) {
                        throw new ApiException(
                                400,
                                "Device validation failed for \"%s\": More than one disk device uses the same path: %s"
                                        .formatted(name, path));
                    }
                    if (UnixDevice.isOne(keys)
                            && !UnixDevice.path(keys).equals("/")
                            && !paths.add(UnixDevice.path(keys))) {
                        throw new ApiException(
                                400,
                                "Device validation failed for \"%s\": More than one device uses the same path: %s"
                                        .formatted(name, UnixDevice.path(keys)));
                    }
                    var end = keys.getOrDefault("name", "");
                    if ("nic".equals(keys.get("type")) && !end.isEmpty() && !interfaces.add(end)) {
                        throw new ApiException(
                                400,
                                "Device validation failed for \"%s\": More than one interface is called %s"
                                        .formatted(name, end));
                    }
                });
    }

    private void check(Reader reader, String project, String name, Map<String, String> keys) {
        Urls.requireShort(name);
        var type = keys.get("type");
        if (type == null) {
            throw unloadable(name, "Missing device type in config");
        }
        requireOneLine(name, keys);
        var options = options(name, type);
        switch (type) {
            case "disk" -> checkDisk(reader, keys);
            case "nic" -> checkNic(reader, project, name, keys);
            case "proxy" -> ProxyDevice.of(name, keys);
            case UnixDevice.CHARACTER, UnixDevice.BLOCK -> UnixDevice.of(keys);
            default -> {}
        }
        requireKnown(options, keys);
    }

    /// Rejects device types and keys that this server cannot provide to a container. Stored devices
    /// may have them, since earlier versions accepted more.
    ///
    /// @throws ApiException 400
    public static void requireSupported(Map<String, Map<String, String>> devices) {
        new TreeMap<>(devices)
                .forEach((name, keys) -> {
                    requireOneLine(name, keys);
                    requireKnown(options(name, keys.getOrDefault("type", "")), keys);
                });
    }

    private static Options options(String name, String type) {
        if (DeviceOptions.lacks(type)) {
            throw new ApiException(
                    400, "Devices of type \"%s\" are not supported by this server".formatted(type));
        }
        return DeviceOptions.of(type)
                .orElseThrow(() -> unloadable(name, "Unsupported device type"));
    }

    private static void requireKnown(Options options, Map<String, String> keys) {
        var type = keys.getOrDefault("type", "");
        for (var key : new TreeMap<>(keys).keySet()) {
            if (UnsupportedKeys.asksForNothing(type, key, keys.getOrDefault(key, ""))) {
                continue;
            }
            if (options.lacks(key) || UnsupportedKeys.has(type, key)) {
                throw new ApiException(
                        400, "Device option \"%s\" is not supported by this server".formatted(key));
            }
            if (!key.equals("type") && !options.knows(key)) {
                throw new ApiException(400, "Invalid device option \"%s\"".formatted(key));
            }
        }
    }

    /// Rejects control characters, since names and values are written to liblxc configuration
    /// files.
    private static void requireOneLine(String name, Map<String, String> keys) {
        Stream.concat(Stream.of(name), keys.values().stream())
                .filter(text -> text.chars().anyMatch(Character::isISOControl))
                .findFirst()
                .ifPresent(text -> {
                    throw new ApiException(
                            400, "Names and values must not have control characters");
                });
    }

    static boolean isInterface(String name) {
        return INTERFACE.matcher(name).matches() && name.length() <= LONGEST_NAME;
    }

    private static void checkDisk(Reader reader, Map<String, String> keys) {
        checkHostSource(keys);
        var isRoot = "/".equals(keys.get("path")) && !keys.containsKey("source");
        if ("/".equals(keys.get("path")) && keys.containsKey("source")) {
            throw new ApiException(400, "Root disk entry may not have a \"source\" property set");
        }
        if (isRoot && !keys.containsKey("pool")) {
            throw new ApiException(400, "Root disk entry must have a \"pool\" property set");
        }
        if (!isRoot && !(keys.containsKey("source") && keys.containsKey("path"))) {
            throw new ApiException(
                    400, "Disk entry is missing the required \"source\" or \"path\" property");
        }
        for (var key : FLAGS) {
            var value = keys.getOrDefault(key, "");
            ValueRule.bool()
                    .complaint(value)
                    .ifPresent(complaint -> {
                        if (!value.isEmpty()) {
                            throw new ApiException(
                                    400,
                                    "Invalid value for device option \"%s\": %s"
                                            .formatted(key, complaint));
                        }
                    });
        }
        MountTargets.check(keys.getOrDefault("path", "/"));
        var pool = keys.getOrDefault("pool", "");
        if (!pool.isEmpty()
                && List.of(keys.getOrDefault("source", "").split("/", -1)).contains("..")) {
            throw new ApiException(
                    400,
                    "The source must be the name of a storage volume, or a path in it without \"..\"");
        }
        if (!pool.isEmpty()
                && reader.select("SELECT id FROM storage_pools WHERE name = ?", pool).isEmpty()) {
            throw new ApiException(
                    400,
                    "Failed to get storage pool \"%s\": Storage pool not found".formatted(pool));
        }
        if (keys.containsKey("size")) {
            if (!isRoot) {
                throw new ApiException(400, "Only the root disk may have a size quota");
            }
            VolumeSizes.requireValid(keys.getOrDefault("size", ""));
        }
        if (keys.containsKey("pool") && keys.getOrDefault("source", "").startsWith("/")) {
            throw new ApiException(400, "Storage volumes cannot be specified as absolute paths");
        }
    }

    /// Rejects a source that is neither a volume nor a path of the host, such as Incus' `tmpfs:`.
    private static void checkHostSource(Map<String, String> keys) {
        var source = keys.getOrDefault("source", "");
        if (keys.getOrDefault("pool", "").isEmpty()
                && !source.isEmpty()
                && !source.startsWith("/")) {
            throw new ApiException(
                    400,
                    "Disk source \"%s\" is not supported by this server: use an absolute path, or a volume with its \"pool\""
                            .formatted(source));
        }
    }

    private void checkNic(Reader reader, String project, String name, Map<String, String> keys) {
        var address = keys.get("hwaddr");
        if (address != null && !MAC.matcher(address).matches()) {
            throw new ApiException(
                    400,
                    "Invalid value for device option \"hwaddr\": Invalid MAC address, must be 6 bytes of hex separated by colons");
        }
        if (address != null && Integer.parseInt(address.substring(1, 2), 16) % 2 == 1) {
            throw new ApiException(400, "Hardware addresses of groups are not for an interface");
        }
        for (var key : List.of("host_name", "name")) {
            if (!INTERFACE.matcher(keys.getOrDefault(key, "eth0")).matches()) {
                throw new ApiException(
                        400,
                        "Invalid value for device option \"%s\": no such name can be"
                                .formatted(key));
            }
            if (keys.getOrDefault(key, "").length() > LONGEST_NAME) {
                throw new ApiException(
                        400,
                        "Invalid value for device option \"%s\": Network interface is too long (maximum %d characters)"
                                .formatted(key, LONGEST_NAME));
            }
        }
        var mtu = keys.getOrDefault("mtu", "");
        if (!mtu.isEmpty()
                && (!mtu.matches("\\d{1,5}")
                        || Integer.parseInt(mtu) < 68
                        || Integer.parseInt(mtu) > 65_535)) {
            throw new ApiException(
                    400, "Invalid value for device option \"mtu\": \"%s\"".formatted(mtu));
        }
        NicAddresses.check(reader, project, keys);
        var network = keys.get("network");
        if (network != null) {
            if (!networks.exists(reader, project, network)) {
                throw unloadable(
                        name,
                        "Failed to load network \"%s\" for project \"%s\": Network not found"
                                .formatted(network, project));
            }
            return;
        }
        var kind = keys.getOrDefault("nictype", "");
        if (UNSUPPORTED_NICS.contains(kind)) {
            throw new ApiException(
                    400,
                    "Interfaces of type \"%s\" are not supported by this server".formatted(kind));
        }
        if (!NIC_TYPES.contains(kind)) {
            throw unloadable(name, "Unsupported device type");
        }
        if (!kind.equals("p2p") && keys.getOrDefault("parent", "").isEmpty()) {
            throw new ApiException(
                    400, "Invalid value for device option \"parent\": Required value");
        }
    }

    private static ApiException unloadable(String name, String why) {
        return new ApiException(400, "Failed loading device \"%s\": %s".formatted(name, why));
    }

    /// Checks whether a managed network exists.
    @FunctionalInterface
    public interface KnownNetworks {
        boolean exists(Reader reader, String project, String network);
    }

    /// Returns the names of the devices of a type, such as `nic`, sorted.
    public static List<String> names(String type, Map<String, Map<String, String>> devices) {
        return devices.entrySet().stream()
                .filter(device -> type.equals(device.getValue().get("type")))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
