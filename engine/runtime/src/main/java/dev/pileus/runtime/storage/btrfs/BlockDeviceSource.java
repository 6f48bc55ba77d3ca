package dev.pileus.runtime.storage.btrfs;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.dir.PoolFolder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/// The source of a btrfs pool on a block device. After creation, the key `source` holds the file
/// system's UUID, since device names may change with a reboot.
record BlockDeviceSource(PoolFolder folder, Map<String, String> config) implements BtrfsSource {
    @Override
    public Map<String, String> create() {
        var device = Path.of(config.getOrDefault(SOURCE, ""));
        var mount = new BtrfsMount(folder.path());
        folder.createParent();
        if (!mount.isMounted()) {
            PoolDevice.requireEmpty(device, config);
            BtrfsSource.format(device, folder.pool());
            BtrfsSource.orUndo(
                    () -> mount.mount(device, BtrfsSource.options(config)),
                    () -> erase(Optional.of(device)));
        } else if (!BtrfsMount.uuidOn(device).equals(Optional.of(mount.uuid()))) {
            throw new ApiException(400, "Another file system is mounted on " + folder.path());
        }
        folder.create();
        return Map.of(
                SOURCE,
                mount.uuid(),
                INITIAL_SOURCE,
                device.toString(),
                SIZE,
                "",
                "source.wipe",
                "");
    }

    /// Returns an existing pool's keys as [#create] has stored them, if `source` is a block device
    /// or the UUID of one. Returns other keys unchanged.
    static Map<String, String> identify(PoolFolder folder, Map<String, String> config) {
        var source = config.getOrDefault(SOURCE, "");
        var device =
                UUID.matcher(source).matches()
                        ? new BlockDeviceSource(folder, config)
                                .device()
                                .or(() -> BtrfsMount.deviceOf(source))
                        : Optional.of(Path.of(source)).filter(PoolDevice::isBlockDevice);
        if (device.isEmpty()) {
            return config;
        }
        var uuid =
                BtrfsMount.uuidOn(device.get())
                        .orElseThrow(() ->
                                new ApiException(
                                        400, "Device %s holds no btrfs".formatted(source)));
        var mount = new BtrfsMount(folder.path());
        if (mount.isMounted() && !mount.uuid().equals(uuid)) {
            throw new ApiException(400, "Another file system is mounted on " + folder.path());
        }
        var keys = new TreeMap<>(config);
        keys.putAll(Map.of(SOURCE, uuid, INITIAL_SOURCE, device.get().toString(), SIZE, ""));
        return keys;
    }

    private Optional<Path> device() {
        var uuid = config.getOrDefault(SOURCE, "");
        return Stream.of("/dev/disk/by-uuid/" + uuid, config.getOrDefault(INITIAL_SOURCE, ""))
                .map(Path::of)
                .filter(PoolDevice::isBlockDevice)
                .filter(device -> BtrfsMount.uuidOn(device).equals(Optional.of(uuid)))
                .findFirst();
    }

    @Override
    public void activate() {
        var device =
                device().orElseThrow(() ->
                        new ApiException(
                                500, "No device has the btrfs file system " + config.get(SOURCE)));
        new BtrfsMount(folder.path()).mount(device, BtrfsSource.options(config));
    }

    @Override
    public void deactivate() {
        new BtrfsMount(folder.path()).unmount();
    }

    @Override
    public void delete() {
        var device = device();
        if (device.isPresent()) {
            new BtrfsMount(folder.path()).mount(device.get(), BtrfsSource.options(Map.of()));
            folder.requireNoData();
        }
        erase(device);
    }

    private void erase(Optional<Path> device) {
        BtrfsSource.release(folder);
        device.ifPresent(PoolDevice::release);
    }
}
