package dev.pileus.cloud.ceph;

import dev.pileus.base.DurableFiles;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.os.Programs;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Creates the OSDs of this computer, with BlueStore directly on a disk or a sparse file.
final class LocalOsds {
    private static final String OSD = DaemonUnits.OSD;
    private static final long GIB = 1L << 30;
    private static final double TIB = 1L << 40;
    private static final Pattern MEMORY = Pattern.compile("MemTotal:\\s*(\\d+) kB");

    private final Programs programs;
    private final CephCli ceph;
    private final CephFiles files;
    private final DaemonUnits units;
    private final OsdActivation activation;
    private final Supplier<UUID> uuids;

    LocalOsds(Programs programs, CephCli ceph, CephFiles files, Supplier<UUID> uuids) {
        this.programs = programs;
        this.ceph = ceph;
        this.files = files;
        this.units = new DaemonUnits(programs, files);
        this.activation = new OsdActivation(files, units);
        this.uuids = uuids;
    }

    void add(String member, DiskChoice choice, String device) {
        if (choice.isLoopFile() && choice.size() < GIB) {
            throw CloudException.of("ceph.loop.small");
        }
        var records = OsdRecord.readAll(files);
        var record =
                choice.isLoopFile()
                        ? forLoopFile(records, choice)
                        : forDisk(records, OsdDisk.at(device));
        var map = OsdMap.read(ceph);
        records.stream()
                .filter(other -> !other.formatted() && !other.equals(record))
                .forEach(other -> map.find(other.uuid()).ifPresent(this::abandon));

        var known = map.find(record.uuid());
        int id;
        if (record.formatted() || known.filter(OsdMap.Osd::everUp).isPresent()) {
            id =
                    known.orElseThrow(() -> CloudException.of("ceph.osd.purged", record.source()))
                            .id();
        } else {
            id = create(member, record, choice, device);
        }
        if (!choice.isLoopFile()) {
            activation.install(id, record);
        }
        limitMemory(member);
        units.start(
                OSD,
                id,
                () -> OsdMap.read(ceph).find(record.uuid()).filter(OsdMap.Osd::up).isPresent());
    }

    /// Deletes the OSD files outside the daemons' directories: the device nodes, the activation
    /// script and Pileus's OSD records.
    void forget() {
        OsdRecord.readAll(files).forEach(record -> CephFiles.delete(files.osdNode(record.uuid())));
        activation.uninstall();
        OsdRecord.deleteAll(files);
    }

    /// Returns the cache target of each OSD in bytes: together a quarter of the memory, which
    /// leaves the rest to instances, but between 1 GiB and Ceph's default of 4 GiB.
    static long memoryTarget(long memory, int osds) {
        return Math.clamp(memory / 4 / Math.max(1, osds), GIB, 4 * GIB);
    }

    private OsdRecord forLoopFile(List<OsdRecord> records, DiskChoice choice) {
        return records.stream()
                .filter(record -> record.source().equals(choice.identity()))
                .findFirst()
                .orElseGet(() -> OsdRecord.begin(uuids.get(), choice.identity()));
    }

    /// Returns the OSD record of a disk, or a new one for a blank disk. Recognizes a disk by its
    /// BlueStore label, since its path may have changed.
    private OsdRecord forDisk(List<OsdRecord> records, OsdDisk disk) {
        var path = disk.device().toString();
        var owner = disk.owner();
        if (owner.isPresent()) {
            return records.stream()
                    .filter(record -> record.uuid().equals(owner.get()))
                    .findFirst()
                    .orElseThrow(() -> CloudException.of("ceph.disk.used", path));
        }
        disk.requireBlank(programs);
        return records.stream()
                .filter(record -> !record.formatted() && record.source().equals(path))
                .findFirst()
                .orElseGet(() -> OsdRecord.begin(uuids.get(), path));
    }

    /// Frees the id of an OSD whose creation was cut off. Its record stays, so that its disk is
    /// recognized if it is chosen again.
    private void abandon(OsdMap.Osd osd) {
        if (!osd.everUp()) {
            units.delete(OSD, osd.id());
            ceph.run("osd", "purge", "osd." + osd.id(), "--yes-i-really-mean-it");
        }
    }

    private int create(String member, OsdRecord record, DiskChoice choice, String device) {
        record.save(files);
        int id = ceph.read("osd new " + record.uuid(), json -> json.required("osdid").asInt());
        var name = "osd." + id;
        // Adds the new OSD to its host in the CRUSH map at once, so that a removal of the member
        // finds it even if it is incomplete.
        ceph.run("osd", "crush", "add", name, "0", "root=" + CephNames.ROOT, "host=" + member);
        var keyring =
                ceph.run(
                        "auth",
                        "get-or-create",
                        name,
                        "mon",
                        "allow profile osd",
                        "mgr",
                        "allow profile osd",
                        "osd",
                        "allow *");

        var directory = emptyDirectory(id, record);
        CephFiles.write(directory.resolve("keyring"), keyring, CephFiles.SECRET);
        var block = directory.resolve("block");
        long size = choice.size();
        if (choice.isLoopFile()) {
            createSparseFile(block, size);
        } else {
            size = OsdDisk.at(device).eraseLabels();
            link(block, Path.of(device));
        }
        programs.output(
                "ceph-osd",
                "--conf",
                CephCli.CONF,
                "--mkfs",
                "--id",
                String.valueOf(id),
                "--osd-uuid",
                record.uuid(),
                "--osd-objectstore",
                "bluestore",
                "--log-to-file=false");
        if (!choice.isLoopFile()) {
            link(block, files.osdNode(record.uuid()));
        }
        units.handOver(directory);
        CephFiles.change(directory, () -> DurableFiles.sync(directory));
        ceph.run("osd", "crush", "reweight", name, String.format(Locale.ROOT, "%.5f", size / TIB));
        record.asFormatted().save(files);
        return id;
    }

    /// Clears the data directory for a new OSD. If it belongs to a purged OSD whose ID Ceph has
    /// reused, renames it instead, since it may hold a loop file.
    private Path emptyDirectory(int id, OsdRecord record) {
        var directory = files.daemon(OSD, id);
        var owner = CephFiles.read(directory.resolve("fsid")).orElse("").strip();
        if (owner.isEmpty() || owner.equals(record.uuid())) {
            CephFiles.delete(directory);
        } else {
            units.stop(OSD, id);
            CephFiles.rename(
                    directory, directory.resolveSibling("purged-" + UUID.fromString(owner)));
        }
        return directory;
    }

    private static void createSparseFile(Path file, long size) {
        CephFiles.write(file, "", CephFiles.SECRET);
        CephFiles.change(
                file,
                () -> {
                    try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
                        sparse.setLength(size);
                    }
                });
    }

    private static void link(Path link, Path target) {
        CephFiles.change(
                link,
                () -> {
                    Files.deleteIfExists(link);
                    Files.createSymbolicLink(link, target);
                });
    }

    private void limitMemory(String member) {
        var total = MEMORY.matcher(CephFiles.read(files.memoryInfo()).orElse(""));
        long memory = total.find() ? Long.parseLong(total.group(1)) * 1024 : 0;
        long target = memoryTarget(memory, files.daemonIds(OSD).size());
        ceph.run(
                "config", "set", "osd/host:" + member, "osd_memory_target", String.valueOf(target));
    }
}
