package dev.pileus.domain.profiles;

import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.Revision;
import dev.pileus.domain.tables.ConfigTable;
import dev.pileus.domain.tables.DeviceTable;
import dev.pileus.domain.tables.RowSelector;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reads and writes profiles, with their configuration and devices, in the database.
final class ProfilesRepository {
    private static final ConfigTable CONFIG = new ConfigTable("profiles_config", "profile_id");
    private static final DeviceTable DEVICES = new DeviceTable("profiles_devices", "profile");

    private ProfilesRepository() {}

    /// Returns the profiles of a project, sorted by name.
    static List<StoredProfile> all(Reader reader, long project) {
        return load(reader, "project_id = ?", project);
    }

    static List<StoredProfile> of(Reader reader, Collection<Long> ids) {
        var list = ids.stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]"));
        return ids.isEmpty()
                ? List.of()
                : load(reader, "id IN (SELECT value FROM json_each(?))", list);
    }

    /// Loads the matching profiles, sorted by name. Reads their revisions first, so that a write
    /// based on the result conflicts if a profile changed during the later selects.
    ///
    /// @param where a condition on the table `profiles` alone
    private static List<StoredProfile> load(Reader reader, String where, Object... arguments) {
        var profiles =
                reader.select(
                        "SELECT id, name, description, revision FROM profiles WHERE "
                                + where
                                + " ORDER BY name",
                        arguments);
        var chosen = "(SELECT id FROM profiles WHERE " + where + ")";
        var configs = CONFIG.of(reader, chosen, arguments);
        var devices = DEVICES.of(reader, chosen, arguments);
        return profiles.list(row ->
                new StoredProfile(
                        row.number("id"),
                        row.text("name"),
                        row.text("description"),
                        configs.getOrDefault(row.number("id"), Map.of()),
                        devices.getOrDefault(row.number("id"), Map.of()),
                        row.number("revision")));
    }

    /// Returns the total length of the configuration keys and values of a project's profiles.
    ///
    /// @param except the name of a profile that does not count
    static long size(Reader reader, long project, String except) {
        return reader.select(
                        """
                        SELECT coalesce(sum(length(c.key) + length(c.value)), 0) AS size FROM profiles_config c
                        JOIN profiles p ON p.id = c.profile_id WHERE p.project_id = ? AND p.name <> ?\
                        """,
                        project,
                        except)
                .first()
                .map(row -> row.number("size"))
                .orElse(0L);
    }

    static Optional<StoredProfile> find(Reader reader, long project, String name) {
        return load(reader, "project_id = ? AND name = ?", project, name).stream().findFirst();
    }

    static Optional<Long> id(Reader reader, long project, String name) {
        return reader.select(
                        "SELECT id FROM profiles WHERE project_id = ? AND name = ?", project, name)
                .first()
                .map(row -> row.number("id"));
    }

    static Batch insert(String project, String name, ProfileUpdate content) {
        return Batch.builder()
                .one(
                        """
                        INSERT INTO profiles (project_id, name, description)
                        SELECT id, ?, ? FROM projects WHERE name = ?\
                        """,
                        name,
                        content.description(),
                        project)
                .add(content(project, name, content))
                .build();
    }

    static Batch update(String project, StoredProfile profile, ProfileUpdate content) {
        return Batch.builder()
                .add(revision(profile).update("description = ?", content.description()))
                .run("DELETE FROM profiles_config WHERE profile_id = ?", profile.id())
                .run("DELETE FROM profiles_devices WHERE profile_id = ?", profile.id())
                .add(content(project, profile.name(), content))
                .build();
    }

    static Batch rename(StoredProfile profile, String name) {
        return revision(profile).update("name = ?", name);
    }

    static Batch delete(StoredProfile profile) {
        return revision(profile).delete();
    }

    private static Batch content(String project, String name, ProfileUpdate content) {
        var row =
                RowSelector.of("SELECT id FROM projects WHERE name = ?", project)
                        .child("profiles", "project_id", name);
        return CONFIG.insert(row, content.config()).and(DEVICES.insert(row, content.devices()));
    }

    private static Revision revision(StoredProfile profile) {
        return new Revision("profiles", profile.id(), profile.revision());
    }

    /// A profile as it is in the database.
    ///
    /// @param devices the keys of each device, by device name
    /// @param revision grows with every change
    record StoredProfile(
            long id,
            String name,
            String description,
            Map<String, String> config,
            Map<String, Map<String, String>> devices,
            long revision) {
        static final String DEFAULT = "default";

        StoredProfile {
            config = Map.copyOf(config);
            devices = Map.copyOf(devices);
        }

        boolean isDefault() {
            return name.equals(DEFAULT);
        }

        ProfileUpdate writable() {
            var sorted = new TreeMap<String, Map<String, String>>();
            devices.forEach((device, keys) -> sorted.put(device, new TreeMap<>(keys)));
            return new ProfileUpdate(description, new TreeMap<>(config), sorted);
        }
    }
}
