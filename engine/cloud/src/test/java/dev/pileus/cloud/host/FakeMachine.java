package dev.pileus.cloud.host;

import dev.pileus.api.Json;
import dev.pileus.api.Product;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.os.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A Debian server in a folder, with every program installed and sparse files as its disks.
final class FakeMachine implements Programs {
    static final long SIZE = 2L << 30;

    final SystemFiles files;
    final List<Device> disks = new ArrayList<>();
    final Set<String> uninstalled = new HashSet<>();
    final Set<String> held = new HashSet<>();

    /// The paths that `wipefs` has erased, in order.
    final List<String> erased = new ArrayList<>();

    /// The beginnings of the commands that fail.
    final Set<String> failing = new HashSet<>();

    /// By program, its output.
    final Map<String, String> outputs =
            new HashMap<>(Map.of("ip", "[]", "qemu-img", "Supported formats: raw rbd vdi"));

    Product product = Product.PILEUS;
    List<String> drivers = List.of("dir", "zfs", "btrfs", "lvm", "ceph", "cephfs");
    boolean snap;
    boolean daemonAnswers = true;

    FakeMachine(Path root) {
        files = new SystemFiles(root);
        write("/proc/self/status", "Name:\tjava\nUid:\t0\t0\t0\t0\n");
        write("/proc/meminfo", "MemTotal:        4096 kB\n");
        write("/proc/sys/kernel/hostname", "srv-a.example.org\n");
        write("/proc/sys/kernel/osrelease", "6.1.0\n");
        write("/etc/os-release", "ID=debian\n");
        modules("bridge btrfs ceph dm-thin-pool fuse macvlan rbd vxlan zfs");
    }

    /// A row of `lsblk`, with the signatures on the device as `TYPE UUID`.
    static final class Device {
        final Map<String, Object> columns = new HashMap<>();
        final List<Device> children = new ArrayList<>();
        final List<String> signatures = new ArrayList<>();

        Device with(String column, Object value) {
            columns.put(column, value);
            return this;
        }

        Device signed(String... more) {
            signatures.addAll(List.of(more));
            return this;
        }

        Device under(Device child) {
            children.add(child);
            return this;
        }

        Map<String, Object> row() {
            var row = new HashMap<>(columns);
            row.put("children", children.stream().map(Device::row).toList());
            return row;
        }

        Stream<Device> tree() {
            return Stream.concat(Stream.of(this), children.stream().flatMap(Device::tree));
        }
    }

    Device disk(String name) {
        var disk = device(name, "disk").with("serial", "SN" + disks.size());
        disks.add(disk);
        return disk;
    }

    Device device(String name, String type) {
        write("/dev/" + name, "");
        resize("/dev/" + name, SIZE);
        return new Device().with("name", "/dev/" + name).with("type", type).with("size", SIZE);
    }

    void resize(String path, long size) {
        try (var file = new RandomAccessFile(files.path(path).toFile(), "rw")) {
            file.setLength(size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void modules(String names) {
        write("/lib/modules/6.1.0/modules.dep", names.replaceAll("(\\S+) ?", "kernel/$1.ko.xz:\n"));
    }

    void write(String path, String text) {
        try {
            Files.createDirectories(files.path(path.substring(0, path.lastIndexOf('/'))));
            Files.writeString(files.path(path), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the server as a newly started program sees it.
    HostSetup host() {
        return new LinuxHost(this::daemon, this, files, held::contains, InstantSource.system());
    }

    HostReport.Disk inspect(String path) {
        return host().inspect().disk(path).orElseThrow();
    }

    static CloudSpec spec(String id) {
        var member =
                new CloudSpec.Member("srv-a", "192.0.2.1", "", Optional.empty(), List.of(), "");
        var ceph = new CloudSpec.Ceph(true, "192.0.2.0/24", "", 0);
        return new CloudSpec(id, List.of(member), "dir", Optional.of(ceph), CloudSpec.Network.NONE);
    }

    private DaemonInventory daemon() {
        if (!daemonAnswers) {
            throw CloudException.of("host.daemon.silent", "/run/unix.socket", "no such socket");
        }
        var daemon = new HostReport.Daemon(product, "7.0", "", "ab12", "", List.of());
        return new DaemonInventory(daemon, drivers, snap);
    }

    @Override
    public boolean has(String program) {
        return !uninstalled.contains(program);
    }

    @Override
    public Result run(List<String> command, String input, Duration limit) {
        var words = String.join(" ", command);
        if (failing.stream().anyMatch(words::startsWith)) {
            return new Result(words, 1, "", "Input/output error");
        }
        var program = command.getFirst();
        var output =
                switch (program) {
                    case "lsblk" -> json("blockdevices", disks.stream().map(Device::row));
                    case "wipefs" -> wipefs(command.getLast(), command.contains("--all"));
                    default -> "";
                };
        return new Result(words, 0, outputs.getOrDefault(program, output), "");
    }

    private String wipefs(String path, boolean erase) {
        var device =
                disks.stream()
                        .flatMap(Device::tree)
                        .filter(one -> path.equals(one.columns.get("name")))
                        .findFirst()
                        .orElseThrow();
        if (erase) {
            erased.add(path);
            device.signatures.clear();
            device.children.clear();
        }
        return json(
                "signatures",
                device.signatures.stream()
                        .map(one -> List.of(one.split(" ")))
                        .map(one -> Map.of("type", one.getFirst(), "uuid", one.getLast())));
    }

    private static String json(String key, Stream<?> rows) {
        return Json.mapper().writeValueAsString(Map.of(key, rows.toList()));
    }
}
