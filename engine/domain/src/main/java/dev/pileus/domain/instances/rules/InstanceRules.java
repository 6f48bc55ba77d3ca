package dev.pileus.domain.instances.rules;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.Expansion;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.InstanceOptions;
import dev.pileus.domain.profiles.Profiles;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import dev.pileus.domain.storage.SharedPools;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Validates an instance before it is stored.
public final class InstanceRules {
    private InstanceRules() {}

    /// Resolves profile names to row IDs, in the project that provides this project's profiles.
    public static List<Long> profiles(Reader reader, StoredProject project, List<String> names) {
        return Profiles.ids(
                reader, Projects.owner(reader, project.name(), Feature.PROFILES), names);
    }

    /// Validates a new instance.
    ///
    /// @throws ApiException 400, or 403 where the project does not allow it
    public static CheckedInstance forNew(
            Reader reader,
            DeviceChecks devices,
            StoredProject project,
            String name,
            InstanceUpdate own) {
        var checked = check(reader, project, own);
        devices.check(reader, project.name(), own, checked.expansion);
        checkNew(reader, project, name, checked.expansion);
        return checked;
    }

    /// Validates an update and returns the batch that stores it.
    ///
    /// @param now the instance before the update
    /// @throws ApiException 400, or 403 where the project does not allow it
    public static Batch forChange(
            Reader reader, DeviceChecks devices, StoredInstance now, InstanceUpdate own) {
        var checked = check(reader, Projects.known(reader, now.project()), own);
        devices.check(reader, now.project(), own, checked.expansion);
        BridgedNics.checkChange(reader, now, checked.expansion);
        return checked.replace(reader, devices, now);
    }

    /// Returns the batch that restores a snapshot's configuration. Skips some device checks, so
    /// that a deleted network does not prevent restoring the files.
    ///
    /// @param now the instance before the restore
    /// @throws ApiException 400, or 403 where the project does not allow it any more
    public static Batch forRestore(
            Reader reader, DeviceChecks devices, StoredInstance now, InstanceUpdate snapshot) {
        var project = Projects.known(reader, now.project());
        var expansion = expand(reader, snapshot, profiles(reader, project, snapshot.profiles()));
        // keep the current pool, even if the snapshot was taken on another one
        var pool = InstanceVolumes.rootPool(now.expandedDevices());
        var own = InstanceVolumes.rootedOn(pool, snapshot, expansion.devices());
        return check(reader, project, own).replace(reader, devices, now);
    }

    /// Validates an instance for a move to a project and storage pool, and adds a local root disk
    /// device unless its profiles provide one in that pool.
    ///
    /// @param project the project after the move
    /// @throws ApiException 400, or 403 where the project does not allow it
    public static CheckedInstance forMove(
            Reader reader,
            DeviceChecks devices,
            StoredInstance now,
            StoredProject project,
            InstanceUpdate wanted,
            String pool) {
        var expanded =
                new TreeMap<>(
                        expand(reader, wanted, profiles(reader, project, wanted.profiles()))
                                .devices());
        var own = wanted;
        if (InstanceVolumes.rootDevice(expanded).isEmpty()) {
            var name = InstanceVolumes.rootDevice(now.expandedDevices()).orElseThrow();
            var root = now.expandedDevices().getOrDefault(name, Map.of());
            if (expanded.put(name, root) != null) {
                throw new ApiException(400, "The instance would have no root disk");
            }
            var local = new TreeMap<>(own.devices());
            local.put(name, root);
            own = own.withDevices(local);
        }
        own = InstanceVolumes.rootedOn(pool, own, expanded);
        own = own.withConfig(NicNames.withoutGone(own.config(), expanded));
        var checked = check(reader, project, own);
        devices.check(reader, project.name(), own, checked.expansion);
        if (project.name().equals(now.project())) {
            if (!pool.equals(InstanceVolumes.rootPool(now.expandedDevices()))) {
                DiskLimits.of(reader, project).requireEnforced(pool);
            }
            checkChanged(reader, project, now.name(), checked.expansion);
        } else {
            // Checks the target project's limits under a project-qualified name, so that an
            // instance of the same name in that project is still counted.
            checkNew(reader, project, now.project() + "/" + now.name(), checked.expansion);
            if (!SnapshotsRepository.all(reader, now).isEmpty()) {
                Restrictions.of(project).checkSnapshots();
            }
        }
        return checked;
    }

    /// Expands the profiles and validates the resulting keys and devices.
    private static CheckedInstance check(Reader reader, StoredProject project, InstanceUpdate own) {
        var profiles = profiles(reader, project, own.profiles());
        var expansion = expand(reader, own, profiles);
        requirePossible(project, expansion);
        SharedPools.requireRootDisks(reader, InstanceVolumes.rootPool(expansion.devices()));
        return new CheckedInstance(project, own, profiles, expansion);
    }

    /// Rejects keys and devices that are invalid, unsupported or forbidden by the project.
    ///
    /// @throws ApiException 400, or 403 where the project does not allow it
    public static void requirePossible(StoredProject project, Expansion expansion) {
        InstanceOptions.checkInstance(expansion.config());
        Devices.requireSupported(expansion.devices());
        Restrictions.of(project).check(expansion.config(), expansion.devices());
    }

    public static Expansion expand(Reader reader, InstanceUpdate own, List<Long> profiles) {
        var known = Profiles.contents(reader, profiles);
        var contents =
                profiles.stream()
                        .map(id ->
                                known.getOrDefault(id, new ProfileUpdate("", Map.of(), Map.of())))
                        .toList();
        return Expansion.of(own, contents);
    }

    /// Rejects a new instance that would exceed the project's limits.
    private static void checkNew(
            Reader reader, StoredProject project, String name, Expansion expansion) {
        var limits = ProjectLimits.of(project);
        try {
            limits.checkOneMore(Instances.count(reader, project));
            DiskLimits.of(reader, project)
                    .requireEnforced(InstanceVolumes.rootPool(expansion.devices()));
            checkSums(reader, project, limits, name, expansion);
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(), "Failed checking if instance creation allowed: " + e.text());
        }
    }

    /// Rejects an update that would exceed the project's aggregate limits.
    private static void checkChanged(
            Reader reader, StoredProject project, String name, Expansion expansion) {
        try {
            checkSums(reader, project, ProjectLimits.of(project), name, expansion);
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(), "Failed checking if instance update allowed: " + e.text());
        }
    }

    private static void checkSums(
            Reader reader,
            StoredProject project,
            ProjectLimits limits,
            String name,
            Expansion expansion) {
        DiskLimits.of(reader, project).checkInstance(name, expansion.devices());
        if (!limits.limitsSums()) {
            return;
        }
        var shares =
                Instances.in(reader, project.name()).stream()
                        .filter(instance -> !instance.name().equals(name))
                        .map(ProjectLimits.Share::of)
                        .collect(Collectors.toCollection(ArrayList::new));
        shares.add(new ProjectLimits.Share(name, expansion.config()));
        limits.check(shares);
    }

    /// An instance whose keys and devices have been validated.
    ///
    /// @param profiles the profiles' row IDs, in order
    /// @param expansion its expanded configuration and devices
    public record CheckedInstance(
            StoredProject project, InstanceUpdate own, List<Long> profiles, Expansion expansion) {
        private Batch replace(Reader reader, DeviceChecks devices, StoredInstance now) {
            devices.checkHere(now, expansion);
            checkChanged(reader, project, now.name(), expansion);
            requireSameDisk(now);
            var kept = own.withConfig(NicNames.withoutGone(own.config(), expansion.devices()));
            return Batch.builder()
                    .add(project.claimRoom())
                    .add(DeviceChecks.claimVolumes(reader, now, expansion))
                    .add(InstanceStatements.update(now, project.id(), kept, profiles))
                    .build();
        }

        /// Rejects a change of the root disk's pool, since an update does not move files.
        private void requireSameDisk(StoredInstance now) {
            if (!InstanceVolumes.rootPool(expansion.devices())
                    .equals(InstanceVolumes.rootPool(now.expandedDevices()))) {
                throw new ApiException(
                        400,
                        "The storage pool of the root disk cannot be changed: move the instance");
            }
        }
    }
}
