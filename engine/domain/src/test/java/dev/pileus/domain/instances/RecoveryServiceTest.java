package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.database.Batch;
import dev.pileus.domain.peers.NoPeers;
import dev.pileus.domain.recovery.RecordWriter;
import dev.pileus.domain.recovery.RecoveryFindings;
import dev.pileus.domain.recovery.RecoveryService;
import dev.pileus.domain.storage.FolderDriver;
import dev.pileus.domain.storage.StoragePoolsService;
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

/// Writes records, drops the rows, and recovers them from the pool.
class RecoveryServiceTest {
    private static final List<NewStoragePool> LOCAL =
            List.of(new NewStoragePool("local", "", "", Map.of()));

    @TempDir Path folder;
    private TestServer server;
    private RecordWriter records;
    private RecoveryService recovery;

    @BeforeEach
    void start() {
        server = TestServer.first(folder, "m1", "m2");
        records = new RecordWriter(server.database, server.here, server.volumes, server.work);
        server.work.afterEachJob(records::update);
        var pools =
                new StoragePoolsService(
                        server.database,
                        server.here,
                        new NoPeers(),
                        List.of(new FolderDriver(folder.toString())),
                        List.of(),
                        server.events);
        recovery =
                new RecoveryService(
                        server.database,
                        server.here,
                        pools,
                        (_, _, _) -> false,
                        server.events,
                        server.clock);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void bringsBackSettingsDatesAndSnapshotsInOrder() throws InterruptedException {
        var created = create("c");
        snapshot(created, "older");
        snapshot(created, "a");
        assertThat(server.change(created, "start", false)).isEmpty();
        var before = server.again(created).withoutState();
        var snapshots = server.snapshots.list(created);
        sql("DELETE FROM instances");

        assertThat(recovery.validate(LOCAL).volumes())
                .containsExactly(
                        new RecoveryFindings.Entry("local", "default", "container", "c", 2));
        assertThat(server.database.read(Instances::all)).isEmpty();
        recovery.recover(LOCAL);

        assertThat(server.again(created).withoutState()).isEqualTo(before);
        assertThat(server.snapshots.list(server.again(created))).isEqualTo(snapshots);
        assertThat(recovery.recover(LOCAL).volumes()).isEmpty();
    }

    @Test
    void rewritesTheRecordThatARestoreOfFilesBringsBack() throws InterruptedException {
        var instance = create("c");
        snapshot(instance, "morning");

        assertThat(server.end(server.snapshots.restoring(instance, "morning", true)).err())
                .isEmpty();

        assertThat(record("c")).content().contains("name: morning");
    }

    @Test
    void replacesALinkOrDirectoryInPlaceOfTheRecord() throws Exception {
        var instances = List.of(create("link"), create("directory"));
        var other = Files.writeString(folder.resolve("other"), "untouched");
        Files.delete(record("link"));
        Files.createSymbolicLink(record("link"), other);
        Files.delete(record("directory"));
        Files.createDirectories(record("directory").resolve("child"));

        instances.forEach(instance -> server.set(instance, Map.of("user.note", "changed")));
        records.reconcile();

        assertThat(other).hasContent("untouched");
        assertThat(record("link")).content().contains("user.note: changed");
        assertThat(record("directory")).content().contains("user.note: changed");
    }

    @Test
    void believesThePoolAboutNamesAndSnapshots() throws InterruptedException {
        var instance = create("c");
        snapshot(instance, "gone");
        snapshot(instance, "pending");
        var files = server.volumes.of(instance);
        files.deleteSnapshot("gone");
        files.moveSnapshot("pending", ".pending-pending");
        files.snapshot("new");
        files.moveTo(files.sibling("d"));
        sql("DELETE FROM instances");

        recovery.recover(LOCAL);
        server.keeper.tidy();

        var found = server.instances.find("default", "d");
        assertThat(found.own().config()).doesNotContainKey("volatile.uuid");
        assertThat(server.snapshots.list(found))
                .extracting(InstanceSnapshot::name)
                .containsExactly("pending", "new");
        assertThat(files.sibling("d").snapshots()).containsExactlyInAnyOrder("pending", "new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"c", "renamed"})
    void leavesTheStaleCopyOfAnInstanceOnAnotherMember(String name) {
        create("c");
        sql("UPDATE instances SET node_id = 2, name = '" + name + "'");
        var before = server.database.read(Instances::all);

        assertThat(recovery.recover(LOCAL).skipped())
                .singleElement()
                .asString()
                .contains("containers/c: ");

        assertThat(server.database.read(Instances::all)).isEqualTo(before);
        assertThat(server.rootfs("c").resolve("note")).exists();
    }

    @Test
    void keepsLeftoversThatHaveTheIdOfANewRow() throws Exception {
        create("c");
        sql("DELETE FROM instances");
        for (var leftover : List.of(".restored.1", ".restored.2")) {
            Files.createDirectories(server.rootfs(leftover));
        }

        recovery.recover(LOCAL);
        server.keeper.tidy();

        assertThat(server.rootfs("c").resolve("note")).exists();
        assertThat(server.rootfs(".kept.1..restored.1")).exists();
        assertThat(server.rootfs(".kept.1..restored.2")).exists();
    }

    @Test
    void importsNothingWhileADependencyIsMissing() throws IOException {
        create("c");
        Files.writeString(
                record("c"),
                Files.readString(record("c"))
                        .replace("- default", "- web")
                        .replace(
                                "expanded_devices:",
                                "expanded_devices:\n    eth0: {type: nic, network: lan}"));
        Files.createDirectories(server.pool.resolve("custom/shop_my_data"));
        sql("DELETE FROM instances");

        assertThat(recovery.recover(LOCAL).missing())
                .containsExactly(
                        "Project \"shop\"",
                        "Profile \"web\" in project \"default\"",
                        "Network \"lan\" in project \"default\"");
        assertThat(server.database.read(Instances::all)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[",
                "container: {name: b}",
                "{pileus_record: 2, container: {name: b}}",
                "{pileus_record: 1, container: {name: b}}"
            })
    void importsNothingIfARecordIsUnusable(String text) throws IOException {
        create("a");
        create("b");
        Files.writeString(record("b"), text);
        sql("DELETE FROM instances");

        assertThatThrownBy(() -> recovery.recover(LOCAL))
                .hasMessageContainingAll("containers/b", "backup.yaml");
        assertThat(server.database.read(Instances::all)).isEmpty();
    }

    private StoredInstance create(String name) {
        var wanted = TestServer.wanted(name, Map.of("user.note", "yes\n007"));
        var placed = server.creation.place("default", wanted, "m1");
        assertThat(server.end(server.creation.build(placed, wanted, new TestServer.NoWay())).err())
                .isEmpty();
        return server.again(placed.instance());
    }

    private void snapshot(StoredInstance instance, String name) throws InterruptedException {
        server.work.<RuntimeException>alone(
                instance.id(),
                _ -> {
                    server.volumes.of(instance).snapshot(name);
                    server.database.change(_ ->
                            InstanceStatements.snapshot(
                                    instance.id(),
                                    name,
                                    instance.own(),
                                    server.clock.instant(),
                                    InstanceSnapshot.NEVER));
                });
    }

    private Path record(String handle) {
        return server.rootfs(handle).resolveSibling("backup.yaml");
    }

    private void sql(String statement) {
        server.database.change(_ -> Batch.run(statement));
    }
}
