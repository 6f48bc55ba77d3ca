package dev.pileus.domain.volumes;

import static dev.pileus.domain.Refusals.assertRefused;
import static dev.pileus.domain.volumes.VolumeCluster.empty;
import static dev.pileus.domain.volumes.VolumeCluster.wanted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.database.Batch;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.domain.storage.VolumeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumesTest {
    @TempDir Path folder;
    private VolumeCluster cluster;
    private VolumeCluster.One m1;
    private VolumeCluster.One m2;

    @BeforeEach
    void start() {
        cluster = new VolumeCluster(folder, "m1", "m2");
        m1 = cluster.one("m1");
        m2 = cluster.one("m2");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void leavesNothingOnAPoolThatIsNotCreatedOnTheMember() {
        cluster.run("INSERT INTO storage_pools (name, driver, state) VALUES ('pending', 'dir', 0)");

        assertRefused(
                400,
                "The pool is not created on this member",
                () -> m1.creation.create("pending", "default", empty("v")));

        assertThat(m1.volumes.list("pending", "default", "")).isEmpty();
    }

    @Test
    void removesWhatAnEarlierReleaseLeftOnSuchAPool() throws InterruptedException {
        cluster.run("INSERT INTO storage_pools (name, driver, state) VALUES ('pending', 'dir', 0)");
        m1.creation.create("p1", "default", empty("whole"));
        cluster.run("UPDATE storage_pools_nodes SET state = 0");
        var row =
                new StoredVolume(
                        0,
                        "pending",
                        "default",
                        "v",
                        1,
                        "m1",
                        "",
                        Map.of(),
                        Instant.EPOCH,
                        List.of(),
                        false,
                        0,
                        false);
        cluster.database.change(_ -> VolumesRepository.insert(row));

        m1.recovery.run();

        assertThat(m1.volumes.list("pending", "default", "")).isEmpty();
        assertThat(m1.volumes.list("p1", "default", "")).hasSize(1);
    }

    @Test
    void mayHaveOneNameOnSeveralMembers() {
        m1.creation.create("p1", "default", empty("v"));
        m2.creation.create("p1", "default", empty("v"));
        assertThat(m1.volumes.list("p1", "default", ""))
                .extracting(StorageVolume::location)
                .containsExactly("m1", "m2");
        assertRefused(
                400,
                "More than one cluster member has a volume named \"v\". Please target a specific member",
                () -> m1.volumes.find("p1", "default", "v", ""));
        var there = m1.volumes.find("p1", "default", "v", "m2");
        assertThat(m1.volumes.isHere(there)).isFalse();
        assertThat(m1.volumes.url(there))
                .isEqualTo("/1.0/storage-pools/p1/volumes/custom/v?target=m2");
        m2.volumes.delete(there);
        assertThat(m1.volumes.find("p1", "default", "v", "").location()).isEqualTo("m1");
        assertThat(m2.path(there)).doesNotExist();
        assertRefused(
                409,
                "Volume by that name already exists",
                () -> m1.creation.create("p1", "default", empty("v")));
    }

    @Test
    void refusesWhatNoVolumeCanBe() {
        assertRefused(400, "No name provided", () -> create(empty("")));
        assertRefused(
                400, "Storage volume names may not contain slashes", () -> create(empty("a/b")));
        assertRefused(400, "Invalid storage volume name \"..\"", () -> create(empty("..")));
        var tooLong = "\u3042".repeat(67);
        assertRefused(
                400,
                "Invalid storage volume name \"%s\"".formatted(tooLong),
                () -> create(empty(tooLong)));
        assertRefused(
                400,
                "Currently not allowed to create storage volumes of type \"image\"",
                () -> create(wanted("v", "image", "", Map.of(), null)));
        assertRefused(
                400,
                "Content type \"block\" is not supported",
                () -> create(wanted("v", "custom", "block", Map.of(), null)));
        assertRefused(
                400,
                "Invalid option for volume \"v\" option \"a\"",
                () -> create(wanted("v", "custom", "", Map.of("a", "b"), null)));
        assertRefused(
                400,
                "Invalid size \"99EiB\"",
                () -> create(wanted("v", "custom", "", Map.of("size", "99EiB"), null)));
        assertRefused(
                404,
                "Storage pool not found",
                () -> m1.creation.create("nope", "default", empty("v")));
        assertRefused(404, "Project not found", () -> m1.creation.create("p1", "nope", empty("v")));
        assertThat(m1.volumes.list("p1", "default", "")).isEmpty();
    }

    @Test
    void changesKeys() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m2.volumes.update(
                volume, present -> new ConfigUpdate("d", Map.of("user.a", "1", "size", "")));
        var shown = m1.volumes.show(m1.volumes.find("p1", "default", "v", ""));
        assertThat(shown.writable()).isEqualTo(new ConfigUpdate("d", Map.of("user.a", "1")));
    }

    @Test
    void theOperationNamesTheNewSnapshot() {
        var volume = m1.creation.create("p1", "default", empty("v"));

        var operation = m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("", "", null)));

        assertThat(operation.resources().get("storage_volume_snapshots"))
                .containsExactly(
                        "/1.0/storage-pools/p1/volumes/custom/v/snapshots/snap0?target=m1");
    }

    @Test
    void snapshotsEndWithTheirTime() throws Exception {
        var volume =
                m1.creation.create(
                        "p1",
                        "default",
                        wanted("v", "custom", "", Map.of("snapshots.expiry", "1d"), null));
        m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null)));
        var later = m1.clock.instant().plus(Duration.ofDays(3));
        m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("t", "", later)));

        m1.clock.turn(Duration.ofDays(2));
        m1.recovery.deleteExpired();

        var left = m1.volumes.find("p1", "default", "v", "").snapshots();
        assertThat(left).singleElement().extracting("name").isEqualTo("t");
        assertThat(m1.snapshot(volume, "s")).doesNotExist();
    }

    /// They would go with it.
    @Test
    void areNotMadeOnAMemberThatIsBeingRemoved() {
        cluster.run("UPDATE nodes SET state = 2, state_before_removal = 0 WHERE name = 'm1'");
        assertRefused(400, "Cluster member is being removed", () -> create(empty("v")));
        assertThat(m2.creation.create("p1", "default", empty("v")).location()).isEqualTo("m2");
    }

    @Test
    void aSnapshotThatIsHalfDeletedIsNoneAndGoesLater() throws Exception {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null)));
        cluster.whileDeleting =
                () -> {
                    throw new ApiException(500, "The disk is gone");
                };

        var deletion = m1.end(m1.snapshots.delete(m1.volumes.find("p1", "default", "v", ""), "s"));

        assertThat(deletion.err()).isEqualTo("The disk is gone");
        assertThat(m1.snapshot(volume, ".pending-s")).exists();
        assertRefused(
                404, "Storage volume snapshot not found", () -> m1.snapshots.restore(volume, "s"));
        cluster.whileDeleting = () -> {};
        m1.clock.turn(Duration.ofDays(2));
        m1.recovery.run();
        assertThat(m1.places.of(volume).snapshots()).isEmpty();
        assertThat(m1.volumes.find("p1", "default", "v", "").snapshots()).isEmpty();
    }

    @Test
    void goesBackToASnapshot() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        m1.write(volume, "one");
        m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null)));
        m1.write(volume, "two");
        assertRefused(
                409,
                "Snapshot \"s\" already in use",
                () -> m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null)));

        m1.snapshots.restore(volume, "s");

        assertThat(m1.path(volume).resolve("f")).hasContent("one");
        m1.end(m1.snapshots.rename(m1.volumes.find("p1", "default", "v", ""), "s", "t"));
        m1.end(m1.snapshots.delete(m1.volumes.find("p1", "default", "v", ""), "t"));
        assertThat(m1.volumes.find("p1", "default", "v", "").snapshots()).isEmpty();
        assertThat(m1.snapshot(volume, "t")).doesNotExist();
        assertRefused(
                404, "Storage volume snapshot not found", () -> m1.snapshots.restore(volume, "s"));
    }

    @Test
    void staysWhileSomebodyUsesIt() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        cluster.attach();
        assertThat(m1.volumes.show(volume).usedBy()).containsExactly("/1.0/profiles/default");
        assertRefused(
                400,
                "The storage volume is still in use: detach it first, also from stopped instances and profiles",
                () -> m1.volumes.delete(volume));
        assertRefused(
                400,
                "The storage volume is still in use: detach it first, also from stopped instances and profiles",
                () -> m1.volumes.rename(volume, "w"));
        assertThat(m1.path(volume)).exists();
    }

    @Test
    void holdsItsPoolItsProjectAndItsMember() {
        m2.creation.create("p1", "default", empty("v"));
        var references = new VolumeReferences(TestDatabase.member(1, "m1"));
        assertThat(cluster.database.read(reader -> references.urls(reader, "p1")).stream())
                .containsExactly("/1.0/storage-pools/p1/volumes/custom/v?target=m2");
        var remains =
                cluster.database.read(
                        reader -> new VolumeMemberHooks().remains(reader, 2).orElse("nothing"));
        assertThat(remains).isEqualTo("custom volumes: v");
    }

    /// Who is limited to a project must not fill the database of all.
    @Test
    void projectsKeepNoMoreTextThanMembersCanHold() {
        var guest =
                new Caller("guest", "tls", "127.0.0.1", new Trust.Restricted(Set.of("default")));
        var text = Map.of("user.text", "x".repeat(1 << 20));
        for (var number = 0; number < 8; number++) {
            var name = "v" + number;
            guest.call(() -> m1.creation.create("p1", "default", volume(name, text)));
        }
        assertRefused(
                400,
                "The configurations and descriptions in project \"default\" hold 8 MiB: remove some first",
                () -> guest.call(() -> m1.creation.create("p1", "default", empty("one-more"))));
        create(volume("of-the-admin", text));
    }

    private static NewVolume volume(String name, Map<String, String> config) {
        return wanted(name, "custom", "filesystem", config, null);
    }

    @Test
    void volumesHaveNoSnapshotsWhereTheirProjectAllowsNone() {
        var volume = m1.creation.create("p1", "default", empty("v"));
        cluster.run(
                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'restricted', 'true')");
        assertRefused(
                403,
                "Project \"default\" doesn't allow for snapshot creation",
                () -> m1.snapshots.create(volume, new NewVolumeSnapshot("s", "", null)));
    }

    private void create(NewVolume wanted) {
        m1.creation.create("p1", "default", wanted);
    }

    @Test
    void whatWasCutShortIsFinishedOrTakenAway() throws Exception {
        var whole = m1.creation.create("p1", "default", empty("whole"));
        m1.write(whole, "old");
        assertThat(m1.end(m1.snapshots.create(whole, new NewVolumeSnapshot("s", "", null))).err())
                .isEmpty();
        assertThat(
                        m1.end(m1.snapshots.create(whole, new NewVolumeSnapshot("half", "", null)))
                                .err())
                .isEmpty();
        var half = m1.creation.create("p1", "default", empty("half"));
        cluster.database.write(
                Batch.builder()
                        .run(
                                "UPDATE storage_volumes SET whole = 0, creation_date = ? WHERE name = 'half'",
                                "2020-01-01T00:00:00Z")
                        .run(
                                "UPDATE storage_volumes_snapshots SET whole = 0, creation_date = ? WHERE name = 'half'",
                                "2020-01-01T00:00:00Z")
                        .build());
        assertRefused(
                400,
                "The storage volume is still being made",
                () -> m1.volumes.find("p1", "default", "half", ""));
        // renamed in the database, but not yet on the disk
        var renamed = m1.creation.create("p1", "default", empty("renamed"));
        m1.write(renamed, "kept");
        assertThat(m1.end(m1.snapshots.create(renamed, new NewVolumeSnapshot("s", "", null))).err())
                .isEmpty();
        var snapshot = m1.volumes.find("p1", "default", "renamed", "").snapshots().getFirst().id();
        new KeyedLocks()
                .alone(
                        renamed.id(),
                        held -> {
                            m1.places
                                    .of(renamed)
                                    .moveSnapshot("s", VolumeName.Purpose.MOVING.of(snapshot));
                            m1.moves.setAside(held, m1.places.of(renamed));
                        });
        // a complete copy of the snapshot, beside what is left of the volume
        Files.move(m1.path(whole), m1.places.restored(whole).path());
        Files.createDirectories(m1.path(whole));

        m1.recovery.run();

        var now = m1.volumes.find("p1", "default", "whole", "");
        assertThat(VolumeSnapshotsService.list(now))
                .extracting(VolumeSnapshot::name)
                .containsExactly("whole/s");
        assertThat(m1.path(whole).resolve("f")).hasContent("old");
        assertThat(m1.places.restored(whole).path()).doesNotExist();
        assertThat(m1.path(renamed).resolve("f")).hasContent("kept");
        assertThat(m1.snapshot(renamed, "s").resolve("f")).hasContent("kept");
        assertThat(m1.path(half)).doesNotExist();
        assertRefused(
                404,
                "Storage volume not found",
                () -> m1.volumes.find("p1", "default", "half", ""));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void noticesWhatChangesBetweenTwoQuestions(int moment) {
        var volume = m1.creation.create("p1", "default", empty("v"));
        var slow =
                new SlowReadsDatabase(
                        cluster.database, moment, () -> set(m1.volumes, volume, "user.b"));
        var service =
                new VolumesService(
                        slow,
                        TestDatabase.member(1, "m1"),
                        m1.places,
                        new KeyedLocks(),
                        TestDatabase.silence());
        set(service, volume, "user.c");
        slow.change();
        assertThat(m1.volumes.find("p1", "default", "v", "").config())
                .containsOnlyKeys("user.b", "user.c");
    }

    private static void set(VolumesService service, StoredVolume volume, String key) {
        service.update(volume, now -> SlowReadsDatabase.adding(now, key));
    }
}
