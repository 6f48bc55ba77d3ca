package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.NewInstance;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.VolumeName.Purpose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Instances on a pool that holds more than the database knows.
class UnknownInstanceDataTest {
    private TestServer server;

    @BeforeEach
    void open(@TempDir Path folder) {
        server = TestServer.standalone(folder);
    }

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"containers/c", "containers-snapshots/c/s"})
    void refusesACreationACopyAndARenameOntoUnknownFiles(String folder) throws Exception {
        var file = plant(folder);
        var other = server.create("other", Map.of());

        var errors =
                List.of(
                        build(TestServer.wanted("c", Map.of())),
                        build(TestServer.copy("c", "other")),
                        server.end(server.instances.renaming(other, "c")).err());
        server.keeper.begin();

        assertThat(errors).allMatch(error -> error.contains("holds " + file.getParent()));
        assertThat(file).hasContent("precious");
        assertThat(server.database.read(Instances::all))
                .extracting(StoredInstance::name)
                .containsExactly("other");
    }

    @ParameterizedTest
    @ValueSource(strings = {"containers/%s", "containers-snapshots/%s/s"})
    void anInterruptedCreationKeepsTheFilesOfItsNameAndCanBeRepeated(String folder)
            throws Exception {
        for (var kept : List.of(".kept.1.c", ".kept.2.c")) {
            plant(folder.formatted("c"));
            server.creation.place("default", TestServer.wanted("c", Map.of()), "");
            server.keeper.begin();
            assertThat(server.pool.resolve(folder.formatted(kept) + "/f")).hasContent("precious");
        }

        assertThat(build(TestServer.wanted("c", Map.of()))).isEmpty();
    }

    @Test
    void deletingAnIncompleteInstanceLeavesTheFilesOfItsName() throws IOException {
        var file = plant("containers/c");
        var placed = server.creation.place("default", TestServer.wanted("c", Map.of()), "");

        assertThat(server.end(server.instances.deleting(placed.instance())).err()).isEmpty();

        assertThat(file).hasContent("precious");
    }

    @Test
    void anInterruptedDeletionIsCompleted() throws Exception {
        var instance = server.create("c", Map.of());
        var volume = server.volumes.of(instance);
        server.database.change(_ -> InstanceStatements.incomplete(instance));
        volume.moveTo(volume.temporary(Purpose.DISCARDED, instance.id()));

        server.keeper.begin();

        assertThat(server.pool.resolve("containers")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {".moving.1", ".restored.1", ".aside.1"})
    void aReusedIdDoesNotInheritTemporaryVolumes(String name) throws Exception {
        plant("containers/" + name);

        server.create("c", Map.of());
        server.keeper.tidy();

        assertThat(server.rootfs("c").resolve("note")).hasContent("from the image");
        assertThat(server.pool.resolve("containers/.kept.1." + name + "/f")).hasContent("precious");
    }

    @Test
    void anUnknownSnapshotSurvivesAStartAndTheReuseOfItsName() throws Exception {
        var instance = server.create("c", Map.of());
        var file = plant("containers-snapshots/c/s");
        plant("containers-snapshots/c/t");
        plant("containers-snapshots/c/.moving.9");
        server.keeper.begin();
        assertThat(file).hasContent("precious");

        snapshot(instance, "s");
        assertThat(server.end(server.snapshots.renaming(instance, "s", "t")).err()).isEmpty();
        assertThat(server.end(server.snapshots.deleting(instance, "t")).err()).isEmpty();
        server.keeper.tidy();

        var volume = server.volumes.of(instance);
        assertThat(volume.snapshots())
                .containsExactlyInAnyOrder(".kept.1.s", ".kept.1.t", ".kept.1..moving.9")
                .allSatisfy(name ->
                        assertThat(PlainVolumes.snapshot(volume, name).resolve("f"))
                                .hasContent("precious"));
    }

    @Test
    void theRowDecidesAboutAnInterruptedSnapshot() throws Exception {
        var instance = server.create("c", Map.of());
        var volume = server.volumes.of(instance);
        for (var name : List.of("stored", "old")) {
            snapshot(instance, name);
            volume.moveSnapshot(name, ".pending-" + name);
        }
        volume.snapshot(".pending-unstored");

        assertThat(server.end(server.snapshots.renaming(instance, "old", "new")).err()).isEmpty();
        server.keeper.begin();

        assertThat(volume.snapshots()).containsExactlyInAnyOrder("stored", "new");
    }

    private void snapshot(StoredInstance instance, String name) {
        var taking = server.snapshots.taking(instance, new NewSnapshot(name, false, null));
        assertThat(server.end(taking).err()).isEmpty();
    }

    private String build(NewInstance wanted) {
        var placed = server.creation.place("default", wanted, "");
        return server.end(server.creation.build(placed, wanted, new TestServer.NoWay())).err();
    }

    private Path plant(String folder) throws IOException {
        return Files.writeString(
                Files.createDirectories(server.pool.resolve(folder)).resolve("f"), "precious");
    }
}
