package dev.pileus.domain.images;

import dev.pileus.api.Image;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.domain.Clock;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.TokenOperations;
import dev.pileus.domain.peers.LocalPeers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/// Members that share a database and carry images to each other.
final class ImageCluster implements AutoCloseable {
    final Database database;
    final Clock clock = new Clock();
    final Set<String> offline = new HashSet<>();
    final Map<String, One> members = new TreeMap<>();
    private final Path folder;
    private final LocalPeers peers;

    /// One member's services.
    final class One {
        final FolderOfImages files;
        final ImageCopies copies;
        final ImagesService images;
        final ImageImportService intake;
        final OperationsService operations;

        private One(ThisMember here, Database database) {
            files = new FolderOfImages(folder.resolve("images-" + here.name()));
            var events = TestDatabase.silence();
            var tokens = new TokenOperations(here, events, clock, UUID::randomUUID);
            operations =
                    new OperationsService(database, here, events, clock, UUID::randomUUID, tokens);
            copies =
                    new ImageCopies(
                            database, here, files, peers.seenBy(here), new ConfigValues(database));
            copies.answer(peers.handlers(here.name()));
            images = new ImagesService(database, files, copies, operations, events, clock);
            intake =
                    new ImageImportService(
                            database, here, files, copies, operations, events, clock);
        }

        Image aliased(String alias) {
            var aliases = new ImageAliasesService(database, TestDatabase.silence());
            return images.get("default", aliases.get("default", alias).target());
        }

        /// Imports a text, to the end.
        Operation importImage(String text, ImageRequest wish) {
            return importImage("default", text, wish);
        }

        Operation importImage(String project, String text, ImageRequest wish) {
            return end(intake.begin(project, files.parcel(text), wish));
        }

        Operation end(Operation operation) {
            return operations.await(operation.id(), Duration.ofSeconds(10));
        }
    }

    ImageCluster(Path folder, String... names) {
        this.folder = folder;
        database = TestDatabase.cluster(folder, names);
        peers = new LocalPeers(database, offline);
        for (var i = 0; i < names.length; i++) {
            members.put(names[i], new One(TestDatabase.member(i + 1, names[i]), database));
        }
    }

    One one(String name) {
        return Objects.requireNonNull(members.get(name));
    }

    /// Replaces a member's services with ones that use another view of the database.
    One restart(long id, String name, Database view) {
        one(name).operations.close();
        members.put(name, new One(TestDatabase.member(id, name), view));
        return one(name);
    }

    /// Somebody new.
    void join(long id, String name) {
        database.decide(reader ->
                new Decision<>(
                        Batch.builder()
                                .one(
                                        "INSERT INTO nodes (id, name, address) VALUES (?, ?, ?)",
                                        id,
                                        name,
                                        "127.0.0.1:" + (9000 + id))
                                .build(),
                        name));
        members.put(name, new One(TestDatabase.member(id, name), database));
    }

    void configure(String key, String value) {
        database.decide(reader ->
                new Decision<>(
                        Batch.builder()
                                .run("DELETE FROM config WHERE key = ?", key)
                                .one("INSERT INTO config (key, value) VALUES (?, ?)", key, value)
                                .build(),
                        key));
    }

    /// The members whose folders have an image.
    List<String> holders(String fingerprint) {
        return members.entrySet().stream()
                .filter(entry -> entry.getValue().files.has(fingerprint))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The members that have it as the database says.
    List<String> noted(String fingerprint) {
        return database.read(reader ->
                reader.select(
                                """
                                SELECT DISTINCT n.name FROM images i
                                JOIN images_nodes o ON o.image_id = i.id
                                JOIN nodes n ON n.id = o.node_id
                                WHERE i.fingerprint = ? ORDER BY n.name\
                                """,
                                fingerprint)
                        .list(row -> row.text("name")));
    }

    @Override
    public void close() {
        members.values().forEach(one -> one.operations.close());
        database.close();
    }
}
