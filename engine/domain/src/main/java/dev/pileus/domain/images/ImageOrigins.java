package dev.pileus.domain.images;

import dev.pileus.api.Image;
import dev.pileus.api.NewImage;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads and writes where images came from. An image has any number of origins (remote server and
/// name), by which it is found while those servers are unreachable, and at most one update source.
final class ImageOrigins {
    private ImageOrigins() {}

    /// The name of an image on a remote server.
    ///
    /// @param certificate the pinned server certificate. Origins with different certificates are
    ///   distinct, so that a client cannot plant an image under this name by pinning its own.
    /// @param project on the remote server, or empty
    /// @param alias an alias, a fingerprint or a fingerprint prefix
    record Origin(
            String server, String protocol, String certificate, String project, String alias) {
        /// Returns the origin that a request's image source names. Takes the name from `alias` or
        /// else `fingerprint`, since clients put either kind of name into either field.
        static Origin of(NewImage.Source source) {
            return new Origin(
                    source.server().replaceFirst("/$", ""),
                    source.protocol(),
                    source.certificate(),
                    source.project(),
                    source.alias().isEmpty() ? source.fingerprint() : source.alias());
        }

        NewImage.Source source() {
            return new NewImage.Source(
                    "image",
                    "",
                    "pull",
                    server,
                    protocol,
                    certificate,
                    "",
                    alias,
                    "",
                    project,
                    "",
                    "");
        }
    }

    /// An image with its update source.
    ///
    /// @param checkedAt when the source last offered this image
    record Followed(StoredImage stored, Origin source, Instant checkedAt) {
        Image image() {
            return stored.image();
        }
    }

    /// Returns the row IDs of the images that have this origin.
    static Set<Long> images(Reader reader, Origin origin) {
        return Set.copyOf(
                reader.select(
                                """
                                SELECT image_id FROM images_origins WHERE server = ? AND protocol = ?
                                    AND certificate = ? AND project = ? AND alias = ?\
                                """,
                                origin.server(),
                                origin.protocol(),
                                origin.certificate(),
                                origin.project(),
                                origin.alias())
                        .list(row -> row.number("image_id")));
    }

    /// Returns a batch that assigns a remote name to an image, and removes it from the project's
    /// other images of the same architecture.
    static Batch move(Origin origin, StoredImage to) {
        return Batch.builder()
                .run(
                        """
                        DELETE FROM images_origins WHERE server = ? AND protocol = ?
                            AND certificate = ? AND project = ? AND alias = ? AND image_id IN (
                                SELECT o.id FROM images o JOIN images i USING (project_id, architecture)
                                WHERE i.id = ?)\
                        """,
                        origin.server(),
                        origin.protocol(),
                        origin.certificate(),
                        origin.project(),
                        origin.alias(),
                        to.id())
                .run(
                        """
                        INSERT INTO images_origins (image_id, server, protocol, certificate, project, alias)
                        SELECT id, ?, ?, ?, ?, ? FROM images WHERE id = ?\
                        """,
                        origin.server(),
                        origin.protocol(),
                        origin.certificate(),
                        origin.project(),
                        origin.alias(),
                        to.id())
                .build();
    }

    /// Records the update source of an image that the same batch inserts.
    ///
    /// @param project the row ID of the image's project
    static Batch follow(long project, String fingerprint, Origin source) {
        return Batch.one(
                """
                INSERT INTO images_source (image_id, server, protocol, certificate, project, alias)
                SELECT id, ?, ?, ?, ?, ? FROM images WHERE project_id = ? AND fingerprint = ?\
                """,
                source.server(),
                source.protocol(),
                source.certificate(),
                source.project(),
                source.alias(),
                project,
                fingerprint);
    }

    /// Gives an image the update source of the image that it replaces.
    static Batch inherit(StoredImage before, StoredImage image) {
        return Batch.builder()
                .run("DELETE FROM images_source WHERE image_id = ?", image.id())
                .run(
                        """
                        INSERT INTO images_source (image_id, server, protocol, certificate, project, alias)
                        SELECT ?, server, protocol, certificate, project, alias FROM images_source
                        WHERE image_id = ?\
                        """,
                        image.id(),
                        before.id())
                .build();
    }

    /// Records that an image's update source offers nothing newer.
    static Batch checked(StoredImage image, Instant at) {
        return Batch.run(
                "UPDATE images_source SET check_date = ? WHERE image_id = ?",
                at.toString(),
                image.id());
    }

    /// Returns the images that have an update source.
    static List<Followed> followed(Reader reader) {
        var rows = new HashMap<Long, Row>();
        reader.select("SELECT * FROM images_source")
                .forEach(row -> rows.put(row.number("image_id"), row));
        return rows.isEmpty()
                ? List.of()
                : ImagesRepository.all(reader).stream()
                        .flatMap(image ->
                                Stream.ofNullable(rows.get(image.id()))
                                        .map(row -> followed(image, row)))
                        .toList();
    }

    /// Returns an image with its update source, or empty if it has none.
    static Optional<Followed> followed(Reader reader, StoredImage image) {
        return reader.select("SELECT * FROM images_source WHERE image_id = ?", image.id()).stream()
                .findFirst()
                .map(row -> followed(image, row));
    }

    private static Followed followed(StoredImage image, Row row) {
        return new Followed(
                image,
                new Origin(
                        row.text("server"),
                        row.text("protocol"),
                        row.text("certificate"),
                        row.text("project"),
                        row.text("alias")),
                row.optionalText("check_date")
                        .map(Instant::parse)
                        .orElse(image.image().uploadedAt()));
    }
}
