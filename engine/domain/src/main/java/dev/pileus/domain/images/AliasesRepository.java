package dev.pileus.domain.images;

import dev.pileus.api.Image;
import dev.pileus.api.ImageAlias;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.Revision;
import java.util.List;
import java.util.Optional;

/// Reads and writes image aliases. Project arguments must name the project that owns the images.
final class AliasesRepository {
    private static final String ALIASES =
            """
            SELECT a.id, a.name, a.description, a.revision, i.fingerprint
            FROM images_aliases a
            JOIN images i ON i.id = a.image_id
            JOIN projects o ON o.id = a.project_id
            WHERE o.name = ? ORDER BY a.name\
            """;

    private AliasesRepository() {}

    /// An alias as it is in the database.
    record Stored(long id, ImageAlias alias, long revision) {}

    /// Returns a project's aliases, sorted by name.
    static List<Stored> all(Reader reader, String project) {
        return reader.select(ALIASES, project)
                .list(row ->
                        new Stored(
                                row.number("id"),
                                new ImageAlias(
                                        row.text("name"),
                                        row.text("description"),
                                        row.text("fingerprint"),
                                        Image.CONTAINER),
                                row.number("revision")));
    }

    static Optional<Stored> find(Reader reader, String project, String name) {
        return all(reader, project).stream()
                .filter(alias -> alias.alias().name().equals(name))
                .findFirst();
    }

    /// Inserts an alias. Finds its image by fingerprint, so the same batch may insert the image.
    static Batch insert(String project, String fingerprint, String name, String description) {
        return Batch.one(
                """
                INSERT INTO images_aliases (project_id, name, image_id, description)
                SELECT i.project_id, ?, i.id, ?
                FROM images i JOIN projects o ON o.id = i.project_id
                WHERE o.name = ? AND i.fingerprint = ?\
                """,
                name,
                description,
                project,
                fingerprint);
    }

    static Batch update(Stored alias, StoredImage target, String description) {
        return revision(alias).update("image_id = ?, description = ?", target.id(), description);
    }

    static Batch rename(Stored alias, String name) {
        return revision(alias).update("name = ?", name);
    }

    static Batch delete(Stored alias) {
        return revision(alias).delete();
    }

    private static Revision revision(Stored alias) {
        return new Revision("images_aliases", alias.id(), alias.revision());
    }
}
