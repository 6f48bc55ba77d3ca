package dev.pileus.domain.images;

import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.database.Rows;
import dev.pileus.domain.Revision;
import dev.pileus.domain.tables.ConfigTable;
import dev.pileus.domain.tables.RowSelector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads and writes images in the database.
final class ImagesRepository {
    private static final ConfigTable PROPERTIES = new ConfigTable("images_properties", "image_id");
    private static final String IMAGES =
            """
            SELECT i.id, i.fingerprint, i.filename, i.size, i.public, i.architecture,
                   i.creation_date, i.expiry_date, i.upload_date, i.last_use_date, i.cached,
                   i.auto_update, i.revision, o.name AS project
            FROM images i JOIN projects o ON o.id = i.project_id
            ORDER BY o.name, i.id\
            """;

    /// The fingerprint prefix of an image that is being replaced; never visible outside a batch.
    private static final String SET_ASIDE = "replaced-";

    private ImagesRepository() {}

    /// Returns the images of all projects, sorted by project and then by insertion order.
    static List<StoredImage> all(Reader reader) {
        // Reads the image rows before their details, so that a concurrent change leaves the
        // revision outdated and a write based on it conflicts.
        var images = reader.select(IMAGES);
        return images.list(new ImageDetails(reader)::image);
    }

    /// The properties, aliases and profiles of all images, and the members that store their files,
    /// loaded with one query each.
    private static final class ImageDetails {
        private final Map<Long, Map<String, String>> properties;
        private final Map<Long, List<Image.Alias>> aliases = new HashMap<>();
        private final Map<Long, List<String>> profiles = new HashMap<>();
        private final Map<Long, Set<Long>> members = new HashMap<>();

        ImageDetails(Reader reader) {
            properties = PROPERTIES.all(reader);
            reader.select("SELECT image_id, name, description FROM images_aliases ORDER BY name")
                    .forEach(row ->
                            aliases.computeIfAbsent(id(row), id -> new ArrayList<>())
                                    .add(
                                            new Image.Alias(
                                                    row.text("name"), row.text("description"))));
            profiles(reader)
                    .forEach(row ->
                            profiles.computeIfAbsent(id(row), id -> new ArrayList<>())
                                    .add(row.text("name")));
            reader.select("SELECT image_id, node_id FROM images_nodes")
                    .forEach(row ->
                            members.computeIfAbsent(id(row), id -> new HashSet<>())
                                    .add(row.number("node_id")));
        }

        private static Rows profiles(Reader reader) {
            return reader.select(
                    """
                    SELECT ip.image_id, p.name FROM images_profiles ip
                    JOIN profiles p ON p.id = ip.profile_id ORDER BY ip.id\
                    """);
        }

        private static long id(Row row) {
            return row.number("image_id");
        }

        StoredImage image(Row row) {
            var id = row.number("id");
            var image =
                    new Image(
                            row.text("fingerprint"),
                            row.number("size"),
                            row.text("filename"),
                            row.text("architecture"),
                            Image.CONTAINER,
                            row.flag("public"),
                            row.flag("auto_update"),
                            row.flag("cached"),
                            properties.getOrDefault(id, Map.of()),
                            aliases.getOrDefault(id, List.of()),
                            profiles.getOrDefault(id, List.of()),
                            moment(row.optionalText("creation_date")),
                            moment(row.optionalText("upload_date")),
                            moment(row.optionalText("last_use_date")),
                            moment(row.optionalText("expiry_date")),
                            row.text("project"));
            return new StoredImage(
                    id, image, members.getOrDefault(id, Set.of()), row.number("revision"));
        }

        private static Instant moment(Optional<String> text) {
            return text.map(Instant::parse).orElse(Image.NEVER);
        }
    }

    /// Inserts an image with its properties and profiles, and records the one member that stores
    /// its files.
    ///
    /// @param project the row ID of its project
    /// @param profiles the row ID of the project that owns its profiles
    static Batch insert(long project, Image image, long profiles, long member) {
        var batch =
                Batch.builder()
                        .one(
                                """
                                INSERT INTO images (project_id, fingerprint, filename, size, public, architecture,
                                    creation_date, expiry_date, upload_date, cached, auto_update)
                                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
                                """,
                                project,
                                image.fingerprint(),
                                image.filename(),
                                image.size(),
                                image.isPublic(),
                                image.architecture(),
                                image.createdAt().toString(),
                                text(image.expiresAt()),
                                image.uploadedAt().toString(),
                                image.cached(),
                                image.autoUpdate());
        var select = "SELECT id FROM images WHERE project_id = ? AND fingerprint = ?";
        var row = RowSelector.of(select, project, image.fingerprint());
        batch.add(PROPERTIES.insert(row, image.properties()));
        image.profiles()
                .forEach(name ->
                        batch.one(
                                """
                                INSERT INTO images_profiles (image_id, profile_id)
                                SELECT i.id, p.id FROM images i JOIN profiles p ON p.project_id = ?
                                WHERE i.project_id = ? AND i.fingerprint = ? AND p.name = ?\
                                """,
                                profiles,
                                project,
                                image.fingerprint(),
                                name));
        return batch.add(arrived(image.fingerprint(), member)).build();
    }

    /// Replaces the image's editable fields, including its list of profile names.
    ///
    /// @param profiles the row ID of the project in which those profile names are looked up
    static Batch update(StoredImage image, ImageUpdate wanted, long profiles) {
        var fields =
                revision(image)
                        .update(
                                "public = ?, auto_update = ?, expiry_date = ?",
                                wanted.isPublic(),
                                wanted.autoUpdate(),
                                text(wanted.expiresAt()));
        var batch =
                Batch.builder()
                        .add(fields)
                        .add(PROPERTIES.replace(image.id(), wanted.properties()))
                        .run("DELETE FROM images_profiles WHERE image_id = ?", image.id());
        wanted.profiles()
                .forEach(name ->
                        batch.one(
                                """
                                INSERT INTO images_profiles (image_id, profile_id)
                                SELECT ?, id FROM profiles WHERE project_id = ? AND name = ?\
                                """,
                                image.id(),
                                profiles,
                                name));
        return batch.build();
    }

    /// Gives an image the cached flag of the image that it replaces, and its time of last use, so
    /// that updates do not keep an unused image from expiring.
    static Batch succeed(StoredImage before, StoredImage image) {
        var used =
                before.image().cached()
                        ? StoredImage.idleSince(before.image())
                        : before.image().lastUsedAt();
        var own = image.image().lastUsedAt();
        return Batch.one(
                "UPDATE images SET cached = ?, last_use_date = ? WHERE id = ?",
                before.image().cached(),
                text(own.isAfter(used) ? own : used),
                image.id());
    }

    static Batch used(String fingerprint, Instant at) {
        return Batch.run(
                "UPDATE images SET last_use_date = ? WHERE fingerprint = ?",
                at.toString(),
                fingerprint);
    }

    static Batch delete(StoredImage image) {
        return revision(image).delete();
    }

    /// Deletes an image. The batch fails if the image was changed or used after it was read.
    static Batch deleteUnused(StoredImage image) {
        return Batch.one(
                "DELETE FROM images WHERE id = ? AND revision = ? AND last_use_date IS ?",
                image.id(),
                image.revision(),
                text(image.image().lastUsedAt()));
    }

    /// Frees an image's fingerprint for its replacement, while [#inheritHolders] can still read its
    /// holders. The same batch must delete the image, and fails if the image has an alias.
    static Batch setAside(StoredImage image) {
        return Batch.one(
                """
                UPDATE images SET fingerprint = ? WHERE id = ?
                AND id NOT IN (SELECT image_id FROM images_aliases)\
                """,
                SET_ASIDE + image.fingerprint(),
                image.id());
    }

    /// Gives a new image the holders of the other images with its fingerprint, which share its
    /// files: those of other projects, and one that is set aside.
    static Batch inheritHolders(long project, String fingerprint) {
        return Batch.run(
                """
                INSERT OR IGNORE INTO images_nodes (image_id, node_id)
                SELECT i.id, n.node_id FROM images i
                JOIN images other ON other.fingerprint IN (i.fingerprint, ?)
                JOIN images_nodes n ON n.image_id = other.id
                WHERE i.project_id = ? AND i.fingerprint = ? ORDER BY n.node_id\
                """,
                SET_ASIDE + fingerprint,
                project,
                fingerprint);
    }

    /// Records that a member holds the files, for the images with this fingerprint in all projects.
    static Batch arrived(String fingerprint, long member) {
        return Batch.run(
                """
                INSERT OR IGNORE INTO images_nodes (image_id, node_id)
                SELECT id, ? FROM images WHERE fingerprint = ?\
                """,
                member,
                fingerprint);
    }

    private static @Nullable String text(Instant moment) {
        return moment.equals(Image.NEVER) ? null : moment.toString();
    }

    private static Revision revision(StoredImage image) {
        return new Revision("images", image.id(), image.revision());
    }
}
