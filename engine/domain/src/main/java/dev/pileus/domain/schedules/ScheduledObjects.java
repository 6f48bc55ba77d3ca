package dev.pileus.domain.schedules;

import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.SnapshotsService;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.schedules.SnapshotScheduler.Subject;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.VolumeSnapshotsService;
import dev.pileus.domain.volumes.VolumesService;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the instances and custom volumes whose scheduled snapshots this member takes.
public final class ScheduledObjects {
    private static final String SCHEDULE = "snapshots.schedule";

    private final Database database;
    private final ThisMember here;
    private final InstanceRunner power;
    private final SnapshotsService instances;
    private final VolumesService volumes;
    private final VolumeSnapshotsService volumeSnapshots;

    public ScheduledObjects(
            Database database,
            ThisMember here,
            InstanceRunner power,
            SnapshotsService instances,
            VolumesService volumes,
            VolumeSnapshotsService volumeSnapshots) {
        this.database = database;
        this.here = here;
        this.power = power;
        this.instances = instances;
        this.volumes = volumes;
        this.volumeSnapshots = volumeSnapshots;
    }

    List<Subject> all() {
        var ofInstances =
                database.readLatest(reader -> Instances.on(reader, here.id())).stream()
                        .filter(StoredInstance::whole)
                        .map(this::subject);
        var ofVolumes = volumes.local().stream().map(this::subject);
        return Stream.concat(ofInstances, ofVolumes)
                .filter(subject -> !subject.schedule().isEmpty())
                .toList();
    }

    private Subject subject(StoredInstance instance) {
        return new Subject(
                instance.id(),
                instance.url(),
                instance.setting(SCHEDULE),
                () ->
                        instance.flag("snapshots.schedule.stopped") || power.power(instance).isUp()
                                ? Optional.of(instances.takingScheduled(instance))
                                : Optional.empty());
    }

    private Subject subject(StoredVolume volume) {
        return new Subject(
                volume.id(),
                volumes.url(volume),
                volume.config().getOrDefault(SCHEDULE, ""),
                () -> Optional.of(volumeSnapshots.createScheduled(volume)));
    }
}
