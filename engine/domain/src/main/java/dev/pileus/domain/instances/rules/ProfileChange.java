package dev.pileus.domain.instances.rules;

import dev.pileus.api.ApiException;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.Expansion;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.Profiles;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Validates a profile update against the instances that use the profile, and against their
/// projects' restrictions and limits.
final class ProfileChange {
    private static final ProfileUpdate NOTHING = new ProfileUpdate("", Map.of(), Map.of());

    private final Reader reader;
    private final long profile;
    private final ProfileUpdate wanted;

    private ProfileChange(Reader reader, long profile, ProfileUpdate wanted) {
        this.reader = reader;
        this.profile = profile;
        this.wanted = wanted;
    }

    /// Validates the update for all projects.
    ///
    /// @param profile the profile's row ID
    /// @return guards to write with the update, so that an instance created concurrently with the
    ///   profile is counted against the limits
    /// @throws ApiException 400 if an instance would be invalid or a limit exceeded, 403 if a
    ///   project forbids the result
    static Batch check(Reader reader, long profile, ProfileUpdate wanted) {
        var change = new ProfileChange(reader, profile, wanted);
        var claims = Batch.builder();
        for (var project : Projects.all(reader)) {
            change.check(project);
            claims.add(project.claimRoom());
        }
        return claims.build();
    }

    private void check(StoredProject project) {
        var users = Instances.using(reader, project, profile);
        if (users.isEmpty()) {
            return;
        }
        var owner = Projects.owner(reader, project.name(), Feature.PROFILES);
        var profiles = new LinkedHashMap<StoredInstance, List<Long>>();
        // The other instances matter only to the sums of limits.
        for (var instance : project.hasLimits() ? Instances.in(reader, project.name()) : users) {
            profiles.put(instance, Profiles.ids(reader, owner, instance.own().profiles()));
        }
        var contents =
                Profiles.contents(
                        reader, profiles.values().stream().flatMap(List::stream).toList());
        contents.put(profile, wanted);
        var shares = new ArrayList<ProjectLimits.Share>();
        var roots = new ArrayList<DiskLimits.Claim>();
        profiles.forEach((instance, ids) -> {
            var used = ids.stream().map(id -> contents.getOrDefault(id, NOTHING)).toList();
            var expansion = Expansion.of(instance.own(), used);
            shares.add(new ProjectLimits.Share(instance.name(), expansion.config()));
            roots.add(DiskLimits.Claim.root(instance.name(), expansion.devices()));
            if (ids.contains(profile)) {
                requirePossible(project, instance, expansion);
                requireSamePool(instance, expansion);
            }
        });
        ProjectLimits.of(project).check(shares);
        DiskLimits.of(reader, project).checkRoots(roots);
    }

    /// Rejects the loss of an instance's root disk or a change of its pool, since no files move.
    private static void requireSamePool(StoredInstance instance, Expansion expansion) {
        var before = DiskLimits.Claim.root(instance.name(), instance.expandedDevices()).pool();
        var after = DiskLimits.Claim.root(instance.name(), expansion.devices()).pool();
        if (!before.isEmpty() && !before.equals(after)) {
            throw new ApiException(
                    400,
                    "At least one instance relies on this profile's root disk device: \"%s\" in project \"%s\" has its files in storage pool \"%s\". Move it, or give it a root disk of its own"
                            .formatted(instance.name(), instance.project(), before));
        }
    }

    private static void requirePossible(
            StoredProject project, StoredInstance instance, Expansion expansion) {
        try {
            InstanceRules.requirePossible(project, expansion);
            Devices.requireDistinct(expansion.devices());
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(),
                    "Instance \"%s\" in project \"%s\" cannot have that: %s"
                            .formatted(instance.name(), instance.project(), e.text()));
        }
    }
}
