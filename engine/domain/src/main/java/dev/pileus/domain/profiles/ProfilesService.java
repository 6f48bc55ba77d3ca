package dev.pileus.domain.profiles;

import dev.pileus.api.ApiException;
import dev.pileus.api.Profile;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.profiles.ProfilesRepository.StoredProfile;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Manages profiles (contract 18). Methods take the request's project and resolve the project that
/// owns its profiles. Refusals are [ApiException]s. Safe for use by many threads.
public final class ProfilesService {
    /// The maximum total size of the configurations of a project's profiles, in characters.
    private static final long LARGEST = 16L << 20;

    private final Database database;
    private final ProfileUse use;
    private final Devices devices;
    private final EventHub events;

    /// Creates the service that manages profiles.
    public ProfilesService(Database database, ProfileUse use, Devices devices, EventHub events) {
        this.database = database;
        this.use = use;
        this.events = events;
        this.devices = devices;
    }

    /// Returns the profiles visible in a project, sorted by name.
    public List<Profile> list(String project) {
        return database.read(reader -> {
            var owner = owner(reader, project);
            return ProfilesRepository.all(reader, owner.id()).stream()
                    .map(profile -> shown(reader, owner, profile))
                    .toList();
        });
    }

    /// Returns the profiles of all projects, sorted by project and name.
    public List<Profile> listAll() {
        return database.read(reader ->
                Projects.all(reader).stream()
                        .flatMap(project ->
                                ProfilesRepository.all(reader, project.id()).stream()
                                        .map(profile -> shown(reader, project, profile)))
                        .toList());
    }

    /// Returns the project that owns the profiles visible in a project: itself, or the default one.
    public String owner(String project) {
        return database.read(reader -> owner(reader, project).name());
    }

    public Profile get(String project, String name) {
        return database.read(reader -> {
            var owner = owner(reader, project);
            return shown(reader, owner, known(reader, owner, name));
        });
    }

    public void create(String project, NewProfile wanted) {
        checkName(wanted.name());
        var content =
                present(new ProfileUpdate(wanted.description(), wanted.config(), wanted.devices()));
        InstanceOptions.checkProfile(content.config());
        SnapshotSchedule.checkChange(Map.of(), content.config());
        VolumeSizes.checkRootChange(Map.of(), content.devices());
        var home =
                database.decide(reader -> {
                    var owner = owner(reader, project);
                    devices.check(reader, owner.name(), content.config(), content.devices());
                    use.checkRestrictions(owner, content);
                    requireRoom(reader, owner, wanted.name(), content);
                    requireFree(reader, owner, wanted.name());
                    return new Decision<>(
                            ProfilesRepository.insert(owner.name(), wanted.name(), content),
                            owner.name());
                });
        events.publish(event("profile-created", home, wanted.name()));
    }

    /// Updates a profile's description, configuration and devices.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void update(String project, String name, UnaryOperator<ProfileUpdate> edit) {
        var home =
                database.decide(reader -> {
                    var owner = owner(reader, project);
                    var profile = known(reader, owner, name);
                    var content = present(edit.apply(profile.writable()));
                    InstanceOptions.checkProfile(content.config());
                    SnapshotSchedule.checkChange(profile.writable().config(), content.config());
                    VolumeSizes.checkRootChange(profile.devices(), content.devices());
                    devices.check(reader, owner.name(), content.config(), content.devices());
                    requireRoom(reader, owner, name, content);
                    var claims = use.checkChange(reader, profile.id(), content);
                    use.checkRestrictions(owner, content);
                    return new Decision<>(
                            Batch.builder()
                                    .add(claims)
                                    .add(ProfilesRepository.update(owner.name(), profile, content))
                                    .build(),
                            owner.name());
                });
        events.publish(event("profile-updated", home, name));
    }

    /// Renames a profile.
    ///
    /// @throws ApiException 400 for an invalid name, 403 for the default profile, 404 if the
    ///   profile does not exist, 409 if the name is taken
    public void rename(String project, String name, String newName) {
        var home =
                database.decide(reader -> {
                    var owner = owner(reader, project);
                    var profile = known(reader, owner, name);
                    if (profile.isDefault()) {
                        throw new ApiException(403, "The \"default\" profile cannot be renamed");
                    }
                    checkName(newName);
                    requireFree(reader, owner, newName);
                    return new Decision<>(
                            ProfilesRepository.rename(profile, newName), owner.name());
                });
        events.publish(event("profile-renamed", home, newName).with("old_name", name));
    }

    /// Deletes a profile.
    ///
    /// @throws ApiException 400 if it is in use, 403 for the default profile, 404 if it does not
    ///   exist
    public void delete(String project, String name) {
        var home =
                database.decide(reader -> {
                    var owner = owner(reader, project);
                    var profile = known(reader, owner, name);
                    if (profile.isDefault()) {
                        throw new ApiException(403, "The \"default\" profile cannot be deleted");
                    }
                    if (!use.urls(reader, profile.id()).isEmpty()) {
                        throw new ApiException(400, "Profile is currently in use");
                    }
                    return new Decision<>(ProfilesRepository.delete(profile), owner.name());
                });
        events.publish(event("profile-deleted", home, name));
    }

    private static LifecycleEvent event(String action, String project, String profile) {
        return LifecycleEvent.of(action, Urls.in(project, "profiles", profile)).in(project);
    }

    private Profile shown(Reader reader, StoredProject owner, StoredProfile profile) {
        var content = profile.writable();
        return new Profile(
                profile.name(),
                content.description(),
                content.config(),
                content.devices(),
                use.urls(reader, profile.id()),
                owner.name());
    }

    private static StoredProject owner(Reader reader, String project) {
        return Projects.owner(reader, project, Feature.PROFILES);
    }

    private static StoredProfile known(Reader reader, StoredProject owner, String name) {
        return ProfilesRepository.find(reader, owner.id(), name)
                .orElseThrow(() -> new ApiException(404, "Profile not found"));
    }

    private static void requireFree(Reader reader, StoredProject owner, String name) {
        if (ProfilesRepository.find(reader, owner.id(), name).isPresent()) {
            throw new ApiException(409, "Profile \"%s\" already exists".formatted(name));
        }
    }

    /// Limits the total size of profiles: every member stores them and reads them for each
    /// instance.
    private static void requireRoom(
            Reader reader, StoredProject owner, String name, ProfileUpdate content) {
        ProjectRoom.require(reader, owner.name());
        var size =
                content.config().entrySet().stream()
                        .mapToLong(entry -> entry.getKey().length() + entry.getValue().length())
                        .sum();
        if (ProfilesRepository.size(reader, owner.id(), name) + size > LARGEST) {
            throw new ApiException(
                    400,
                    "The profiles of project \"%s\" would hold more than 16 MiB"
                            .formatted(owner.name()));
        }
    }

    private static void checkName(String name) {
        Urls.requireSegment("Profile", name);
        if (name.equals(".")
                || name.equals("..")
                || name.chars().anyMatch(Character::isISOControl)) {
            throw new ApiException(400, "Invalid profile name \"%s\"".formatted(name));
        }
    }

    /// Removes empty values, which mean that a key is not set.
    private static ProfileUpdate present(ProfileUpdate content) {
        var devices = new TreeMap<String, Map<String, String>>();
        content.devices().forEach((name, keys) -> devices.put(name, Options.present(keys)));
        return new ProfileUpdate(content.description(), Options.present(content.config()), devices);
    }

    /// Reports which instances use a profile.
    @FunctionalInterface
    public interface ProfileUse {
        /// Returns the URLs of the instances that use the profile.
        ///
        /// @param profile its row in `profiles`
        List<String> urls(Reader reader, long profile);

        /// Rejects with 403 what the profile's own project forbids, even if no instance uses it.
        default void checkRestrictions(StoredProject owner, ProfileUpdate wanted) {}

        /// Rejects a profile change that would take a root disk from its pool, or exceed the limits
        /// of the profile's instances or their projects.
        ///
        /// @param profile its row in `profiles`
        /// @return a batch to write with the change, so that concurrent writes cannot use the same
        ///   quota
        /// @throws dev.pileus.api.ApiException 400
        default Batch checkChange(Reader reader, long profile, ProfileUpdate wanted) {
            return Batch.empty();
        }
    }
}
