package dev.pileus.domain.instances;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.domain.storage.PlainVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotsTest {
    @TempDir Path folder;
    private TestServer server;
    private StoredInstance instance;

    @BeforeEach
    void open() {
        server = TestServer.standalone(folder);
        instance = server.create("c1", Map.of("user.a", "b"));
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void takesASnapshotAtEachStartIfScheduled() {
        var scheduled =
                server.create(
                        "c2",
                        Map.of("snapshots.schedule", "@startup", "snapshots.pattern", "boot%d"));
        assertThat(server.change(scheduled, "start", false)).isEmpty();
        assertThat(server.change(scheduled, "restart", true)).isEmpty();
        assertThat(server.snapshots.list(scheduled))
                .extracting(InstanceSnapshot::name)
                .containsExactly("boot0", "boot1");
    }

    @Test
    void takesNoSnapshotForAStartThatLacksADisk() throws IOException {
        var source = Files.createDirectory(folder.resolve("data"));
        var devices = new HashMap<>(instance.own().devices());
        devices.put("data", Map.of("type", "disk", "source", source.toString(), "path", "/mnt"));
        var scheduled =
                server.create(
                        TestServer.wanted("c2", Map.of("snapshots.schedule", "@startup"), devices));
        Files.delete(source);

        assertThat(server.change(scheduled, "start", false)).contains("data");
        assertThat(server.snapshots.list(scheduled)).isEmpty();
    }

    @Test
    void numbersWhatNobodyNames() {
        take("");
        take("");
        assertThat(server.snapshots.list(instance))
                .extracting(InstanceSnapshot::name)
                .containsExactly("snap0", "snap1");
        assertRefused(409, "Snapshot \"c1/snap0\" already exists", () -> take("snap0"));
        assertRefused(400, "Invalid snapshot name \"../x\"", () -> take("../x"));
    }

    @Test
    void acceptsTheNamesThatIncusAccepts() {
        take("v1~rc2");
        take("@home");
        assertThat(server.snapshots.list(instance))
                .extracting(InstanceSnapshot::name)
                .containsExactly("v1~rc2", "@home");
        for (var name : List.of("a b", "a?b", "..", "a\\b", "x".repeat(129))) {
            assertRefused(400, "Invalid snapshot name \"%s\"".formatted(name), () -> take(name));
        }
    }

    @Test
    void findsNamesForSeveralAtOnce() {
        var begun = Stream.generate(() -> begin("")).limit(3).toList();
        assertThat(begun).allSatisfy(one -> assertThat(server.end(one).err()).isEmpty());
        assertThat(server.snapshots.list(instance))
                .extracting(InstanceSnapshot::name)
                .containsExactlyInAnyOrder("snap0", "snap1", "snap2");
    }

    /// What the project no longer allows is refused before the instance stops or loses a file.
    @Test
    void doesNotGoBackToWhatCannotBe() throws IOException {
        server.set(instance, Map.of("security.privileged", "true"));
        instance = server.again(instance);
        take("s");
        server.set(instance, Map.of("security.privileged", "false"));
        server.restrict();
        assertThat(server.change(instance, "start", false)).isEmpty();
        Files.writeString(server.rootfs("c1").resolve("note"), "later");
        assertThat(server.end(server.snapshots.restoring(instance, "s", false)).err())
                .contains("Privileged");
        assertThat(server.rootfs("c1").resolve("note")).hasContent("later");
        assertThat(server.containers.up).containsKey("c1");
    }

    /// The project begins to forbid it when the instance has already been stopped for it.
    @Test
    void anInstanceRunsAgainAfterARestoreThatFailed() throws Exception {
        server.set(instance, Map.of("security.privileged", "true"));
        instance = server.again(instance);
        take("s");
        server.set(instance, Map.of("security.privileged", "false"));
        assertThat(server.change(instance, "start", false)).isEmpty();
        Files.writeString(server.rootfs("c1").resolve("note"), "later");
        server.containers.whileEnding = server::restrict;
        assertThat(server.end(server.snapshots.restoring(instance, "s", false)).err())
                .contains("Privileged");
        server.keeper.tidy();
        assertThat(server.containers.up).containsKey("c1");
        assertThat(server.rootfs("c1").resolve("note")).hasContent("later");
    }

    @Test
    void restoresOnlyTheFilesWhereTheKeysAreRefused() throws IOException {
        server.set(instance, Map.of("security.privileged", "true"));
        take("s");
        server.set(instance, Map.of("security.privileged", "false"));
        server.restrict();
        Files.writeString(server.rootfs("c1").resolve("note"), "later");
        var present = server.again(instance).own();

        assertThat(server.end(server.snapshots.restoring(instance, "s", false)).err())
                .contains("--diskonly");
        assertThat(server.end(server.snapshots.restoring(instance, "s", true)).err()).isEmpty();

        assertThat(server.rootfs("c1").resolve("note")).hasContent("from the image");
        assertThat(server.again(instance).own()).isEqualTo(present);
    }

    @Test
    void goesBackWithFilesAndKeys() throws IOException {
        assertThat(server.change(instance, "start", false)).isEmpty();
        take("s");
        Files.writeString(server.rootfs("c1").resolve("note"), "later");
        server.set(server.again(instance), Map.of("user.a", "later"));
        assertThat(server.end(server.snapshots.restoring(instance, "s", false)).err()).isEmpty();
        assertThat(server.rootfs("c1").resolve("note")).hasContent("from the image");
        assertThat(server.again(instance).setting("user.a")).isEqualTo("b");
        assertThat(server.containers.up).containsKey("c1");
        assertRefused(
                404,
                "Instance snapshot not found",
                () -> server.snapshots.restoring(instance, "nope", false));
    }

    @Test
    void refusedNamesAreFreeAgain() {
        server.set(instance, Map.of("snapshots.pattern", "a/%d"));
        instance = server.again(instance);
        for (var time = 0; time < 2; time++) {
            assertRefused(400, "Invalid snapshot name \"a/0\"", () -> begin(""));
        }
    }

    @Test
    void renamesAndDeletes() {
        take("s");
        assertThat(server.end(server.snapshots.renaming(instance, "s", "t")).err()).isEmpty();
        assertThat(server.snapshots.get(instance, "t").name()).isEqualTo("t");
        assertThat(server.end(server.snapshots.deleting(instance, "t")).err()).isEmpty();
        assertThat(server.snapshots.list(instance)).isEmpty();
    }

    /// Whatever fails, no snapshot is left that has no files.
    @Test
    void keepsTheFilesOfASnapshotThatTheDatabaseKeeps() {
        take("s");
        server.database.write(
                Batch.builder()
                        .run(
                                "CREATE TRIGGER lost BEFORE DELETE ON instances_snapshots BEGIN SELECT RAISE(ABORT, 'lost'); END")
                        .build());
        assertThat(server.end(server.snapshots.deleting(instance, "s")).err()).isNotEmpty();
        assertThat(server.snapshots.list(instance)).hasSize(1);
        assertThat(PlainVolumes.snapshot(server.volumes.of("local", "c1"), "s")).isDirectory();
    }

    @Test
    void theManualExpiryLeavesScheduledSnapshotsAlone() throws InterruptedException {
        server.set(instance, Map.of("snapshots.expiry", "1w", "snapshots.expiry.manual", "1d"));
        instance = server.again(instance);
        take("manual");
        assertThat(server.end(server.snapshots.takingScheduled(instance)).err()).isEmpty();
        server.clock.turn(Duration.ofHours(25));
        server.keeper.tidy();
        assertThat(server.snapshots.list(instance))
                .extracting(InstanceSnapshot::name)
                .containsExactly("snap0");
    }

    @Test
    void forgetsThoseWhoseTimeIsOver() throws InterruptedException {
        server.set(instance, Map.of("snapshots.expiry", "1d"));
        instance = server.again(instance);
        take("short");
        server.snapshots.expire(
                instance, "short", present -> server.clock.instant().plus(Duration.ofDays(2)));
        take("long");
        server.clock.turn(Duration.ofHours(25));
        server.keeper.tidy();
        assertThat(server.snapshots.list(instance))
                .extracting(InstanceSnapshot::name)
                .containsExactly("short");
    }

    @Test
    void leavesThoseOfABusyInstanceForLater() throws InterruptedException {
        server.set(instance, Map.of("snapshots.expiry", "1d"));
        instance = server.again(instance);
        take("old");
        server.clock.turn(Duration.ofHours(25));
        server.work.<InterruptedException>alone(
                instance.id(),
                _ -> {
                    var supervisor = Thread.startVirtualThread(this::tidy);
                    supervisor.join();
                });
        assertThat(server.snapshots.list(instance)).hasSize(1);
        server.keeper.tidy();
        assertThat(server.snapshots.list(instance)).isEmpty();
    }

    private void tidy() {
        try {
            server.keeper.tidy();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void comesAlongWithCopies() {
        take("s");
        var copy = server.create(TestServer.copy("c2", "c1"));
        assertThat(server.snapshots.list(copy))
                .extracting(InstanceSnapshot::name)
                .containsExactly("s");
        var earlier = server.create(TestServer.copy("c3", "c1/s"));
        assertThat(server.snapshots.list(earlier)).isEmpty();
    }

    private void take(String name) {
        assertThat(server.end(begin(name)).err()).isEmpty();
    }

    private Operation begin(String name) {
        return server.snapshots.taking(instance, new NewSnapshot(name, false, null));
    }
}
