package dev.pileus.domain.recovery;

import dev.pileus.api.ApiException;
import dev.pileus.api.Project;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.profiles.Devices.KnownNetworks;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.UnknownData;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.volumes.Volumes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Collects what pools hold beyond the database, and changes nothing. Not thread-safe.
final class PoolScan {
    private final Database database;
    private final ThisMember here;
    private final Instant now;
    private final List<Recoverable> volumes = new ArrayList<>();
    private final Map<VolumeName, Recoverable> instances = new LinkedHashMap<>();
    private final List<String> skipped = new ArrayList<>();

    PoolScan(Database database, ThisMember here, Instant now) {
        this.database = database;
        this.here = here;
        this.now = now;
    }

    /// Scans one pool.
    ///
    /// @throws ApiException if an instance has no usable record, or is in two of the pools
    void add(String pool, VolumeDriver driver) {
        for (var kind : List.of(VolumeName.Kind.CUSTOM, VolumeName.Kind.CONTAINER)) {
            for (var name : new TreeSet<>(driver.list(kind).keySet())) {
                var files = new PoolVolume(pool, driver, new VolumeName(kind, name));
                naming(files, () -> add(files));
            }
        }
    }

    private void add(PoolVolume files) {
        var handle = files.name().name();
        var separator = handle.indexOf('_');
        var project = separator < 0 ? Project.DEFAULT : handle.substring(0, separator);
        var name = handle.substring(separator + 1);
        if (files.name().isTemporary() || UnknownData.isKept(handle)) {
            skip(files, "an unfinished operation has left it");
        } else if (files.name()
                .equals(VolumeName.container(StoredInstance.handle(project, name)))) {
            addInstance(files, project, name);
        } else if (!files.name().equals(VolumeName.custom(project, name))) {
            skip(files, "no instance or volume is stored under such a name");
        } else if (database.readLatest(
                        reader -> Volumes.on(reader, here.id(), files.pool(), project, name))
                .isEmpty()) {
            volumes.add(RecoverableVolume.read(files, project, name, now));
        }
    }

    private void addInstance(PoolVolume files, String project, String name) {
        var known = database.readLatest(reader -> Instances.find(reader, project, name));
        if (known.isPresent()) {
            if (!owns(known.get(), files)) {
                skip(files, "an instance of that name is on another member or pool");
            }
            return;
        }
        var found = RecoverableInstance.read(files, project, name, now);
        if (database.read(found::isRenamed)) {
            skip(files, "the instance exists under another name");
        } else if (instances.putIfAbsent(files.name(), found) != null) {
            throw new ApiException(
                    409,
                    "Another of the pools holds an instance of that name: recover the pool with the right one first");
        }
    }

    private boolean owns(StoredInstance instance, PoolVolume files) {
        return InstanceVolumes.rootPool(instance.expandedDevices()).equals(files.pool())
                && (instance.member() == here.id() || files.has(PoolFeature.SHARED));
    }

    private void skip(PoolVolume files, String reason) {
        skipped.add(files.location(VolumeDriver.CURRENT) + ": " + reason);
    }

    /// Returns the custom volumes, and then the instances, which may use them.
    List<Recoverable> found() {
        return Stream.concat(volumes.stream(), instances.values().stream()).toList();
    }

    /// Compares the findings with the database.
    ///
    /// @throws ApiException if nothing is missing, and still one of them cannot be stored
    RecoveryFindings check(Reader reader, KnownNetworks networks) {
        var missing = new LinkedHashSet<String>();
        for (var item : found()) {
            var project = item.entry().project();
            if (Projects.find(reader, project).isEmpty()) {
                missing.add("Project \"%s\"".formatted(project));
            } else {
                missing.addAll(item.missing(reader, networks));
            }
        }
        if (missing.isEmpty()) {
            found().forEach(item -> naming(item.files(), () -> item.insert(reader, here)));
        }
        return new RecoveryFindings(
                found().stream().map(Recoverable::entry).toList(),
                List.copyOf(missing),
                List.copyOf(skipped));
    }

    /// Adds a volume's location to the failure of a step.
    private static void naming(PoolVolume files, Runnable step) {
        try {
            step.run();
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(),
                    "Cannot recover %s (%s): %s"
                            .formatted(files, files.location(VolumeDriver.CURRENT), e.text()));
        }
    }
}
