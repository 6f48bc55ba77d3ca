package dev.pileus.domain.instances;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database.Query;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.domain.OtherDatabase;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstanceSupervisorTest {
    @TempDir Path folder;
    private TestServer server;

    @BeforeEach
    void open() {
        server = TestServer.standalone(folder);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void begin() throws InterruptedException {
        for (var project : server.keeper.begin()) {
            assertThat(project.attempt()).isTrue();
        }
    }

    @Test
    void startsWhatShallBeUpTheMostImportantOnesFirst() throws InterruptedException {
        server.create("always", Map.of("boot.autostart", "true"));
        server.create("never", Map.of("boot.autostart", "false", Instance.LAST_POWER, "RUNNING"));
        server.create("was-up", Map.of(Instance.LAST_POWER, "RUNNING"));
        server.create("was-down", Map.of(Instance.LAST_POWER, "STOPPED"));
        server.create("first", Map.of("boot.autostart", "true", "boot.autostart.priority", "10"));
        begin();
        assertThat(server.containers.launches)
                .extracting(ContainerSpec::handle)
                .startsWith("first")
                .containsExactlyInAnyOrder("first", "always", "was-up");
    }

    @Test
    void ordersNegativeAndLargePriorities() throws InterruptedException {
        Map.of("a", "-5", "b", "-1", "c", "0", "d", "100000", "e", "9000000000")
                .forEach((name, priority) ->
                        server.create(
                                name,
                                Map.of(
                                        "boot.autostart",
                                        "true",
                                        "boot.autostart.priority",
                                        priority)));
        begin();
        assertThat(server.containers.launches)
                .extracting(ContainerSpec::handle)
                .containsExactly("e", "d", "c", "b", "a");
    }

    @Test
    void startsNothingInMaintenance() throws InterruptedException {
        server.create("c1", Map.of("boot.autostart", "true"));
        server.database.write(Batch.builder().run("UPDATE nodes SET state = 2").build());
        begin();
        assertThat(server.containers.launches).isEmpty();
    }

    @Test
    void startsNoMoreOnceMaintenanceHasBegun() throws InterruptedException {
        server.create("c1", Map.of("boot.autostart", "true"));
        server.create("c2", Map.of("boot.autostart", "true"));
        server.containers.whileStarting =
                () ->
                        server.database.write(
                                Batch.builder().run("UPDATE nodes SET state = 3").build());
        begin();
        assertThat(server.containers.launches).hasSize(1);
    }

    @Test
    void takesAwayWhatWasNeverFinished() throws InterruptedException {
        server.creation.place("default", TestServer.wanted("half", Map.of()), "");
        begin();
        assertRefused(404, "Instance not found", () -> server.instances.find("default", "half"));
    }

    /// The member that has placed it here has died before it could say so.
    @Test
    void takesAwayWhatNobodyMakes() throws InterruptedException {
        server.creation.place("default", TestServer.wanted("half", Map.of()), "");
        server.keeper.tidy();
        assertThat(server.instances.find("default", "half").whole()).isFalse();
        server.clock.turn(Duration.ofMinutes(3));
        server.keeper.tidy();
        assertRefused(404, "Instance not found", () -> server.instances.find("default", "half"));
    }

    @Test
    void anInstanceGoesOnAfterASnapshotThatWasCutShort() throws Exception {
        var instance = server.create("c1", Map.of());
        server.containers.up.put("c1", PowerState.FROZEN);
        var half =
                server.volumes
                        .of(instance)
                        .temporary(VolumeName.Purpose.SNAPSHOT, instance.id())
                        .path();
        Files.createDirectories(half.resolve("copy/rootfs"));
        begin();
        assertThat(server.containers.up).containsEntry("c1", PowerState.RUNNING);
        assertThat(half).doesNotExist();
    }

    @Test
    void anInstanceHasItsFilesAfterARestoreThatWasCutShort() throws Exception {
        var instance = server.create("c1", Map.of());
        var volume = server.volumes.of(instance);
        Files.move(volume.path(), volume.temporary(VolumeName.Purpose.ASIDE, instance.id()).path());
        // nobody else gets its files
        assertThat(server.end(server.instances.renaming(instance, "c2")).err()).isEmpty();
        server.create("c1", Map.of());
        server.keeper.tidy();
        assertThat(server.rootfs("c2")).isDirectory();
        assertThat(volume.temporary(VolumeName.Purpose.ASIDE, instance.id()).path()).doesNotExist();
    }

    @Test
    void aCommittedRestoreIsCompletedBeforeTheNextStart() throws Exception {
        var instance = server.create("c1", Map.of());
        var restored =
                server.volumes.of(instance).temporary(VolumeName.Purpose.RESTORED, instance.id());
        Files.writeString(
                Files.createDirectories(restored.path().resolve("rootfs")).resolve("note"),
                "restored");

        assertThat(server.change(instance, "start", false)).isEmpty();

        assertThat(server.rootfs("c1").resolve("note")).hasContent("restored");
        assertThat(restored.exists()).isFalse();
    }

    @Test
    void anInstanceHasItsFilesAfterARenameThatWasCutShort() throws Exception {
        var instance = server.create("c1", Map.of());
        var taken = server.snapshots.taking(instance, new NewSnapshot("s", false, null));
        assertThat(server.end(taken).err()).isEmpty();
        var snapshot =
                server.database
                        .read(reader -> SnapshotsRepository.all(reader, instance))
                        .getFirst();
        var volume = server.volumes.of(instance);
        var moves = new VolumeMoves(server.database);
        server.work.alone(
                instance.id(),
                held -> {
                    volume.moveSnapshot("s", VolumeName.Purpose.MOVING.of(snapshot.id()));
                    moves.setAside(held, volume);
                });
        server.keeper.tidy();
        assertThat(server.rootfs("c1")).isDirectory();
        assertThat(PlainVolumes.snapshot(volume, "s")).isDirectory();
    }

    @Test
    void noticesWhoEndsByItself() throws InterruptedException {
        var instance = server.create("c1", Map.of());
        assertThat(server.change(instance, "start", false)).isEmpty();
        server.containers.up.clear();
        server.keeper.reconcile();
        assertThat(server.again(instance).ownSetting(Instance.LAST_POWER)).isEqualTo("STOPPED");
    }

    @Test
    void noticesAlsoWhomAnEarlierDaemonHasStarted() throws InterruptedException {
        var instance = server.create("c1", Map.of(Instance.LAST_POWER, "RUNNING"));
        server.containers.up.put("c1", PowerState.RUNNING);
        begin();
        server.containers.up.clear();
        server.keeper.reconcile();
        assertThat(server.again(instance).ownSetting(Instance.LAST_POWER)).isEqualTo("STOPPED");
    }

    @Test
    void doesNotTakeForEndedWhatIsStoppedForAWhile() throws InterruptedException {
        var instance = server.create("c1", Map.of());
        assertThat(server.change(instance, "start", false)).isEmpty();
        server.containers.whileEnding = this::lookInAnotherThread;
        server.keeper.end();
        server.keeper.reconcile();
        assertThat(server.again(instance).ownSetting(Instance.LAST_POWER)).isEqualTo("RUNNING");
    }

    private void lookInAnotherThread() {
        inAnotherThread(server.keeper::reconcile);
    }

    private static void inAnotherThread(Look look) {
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            var looks =
                    threads.submit(() -> {
                        look.run();
                        return true;
                    });
            assertThat(looks).succeedsWithin(Duration.ofSeconds(10));
        } finally {
            threads.shutdownNow();
        }
    }

    @FunctionalInterface
    private interface Look {
        void run() throws InterruptedException;
    }

    /// A client may hold its own instance for long: its init need not end when asked to.
    @Test
    void whoIsBusyGetsChangedLimitsLaterAndNobodyWaitsForIt() throws InterruptedException {
        var busy = server.create("a", Map.of());
        assertThat(server.change(busy, "start", false)).isEmpty();
        assertThat(server.change(server.create("b", Map.of()), "start", false)).isEmpty();
        server.work.<RuntimeException>alone(busy.id(), _ -> inAnotherThread(server.keeper::follow));
        assertThat(server.containers.limited).containsExactly("b");
        server.keeper.reconcile();
        server.keeper.reconcile();
        assertThat(server.containers.limited).containsExactly("b", "a");
    }

    @Test
    void appliesNoProfileChangeToAnInstanceThatHasMovedMeanwhile() throws InterruptedException {
        var moving = server.create("c1", Map.of());
        assertThat(server.change(moving, "start", false)).isEmpty();
        server.work.<RuntimeException>alone(
                moving.id(), _ -> inAnotherThread(server.keeper::follow));
        server.database.change(_ ->
                Batch.builder()
                        .one(
                                "INSERT INTO nodes (id, name, address) VALUES (2, 'm2', '127.0.0.1:9002')")
                        .one("UPDATE instances SET node_id = 2")
                        .build());

        server.keeper.reconcile();

        assertThat(server.containers.limited).isEmpty();
    }

    @Test
    void nobodyHoldsAnInstanceForDaysByAskingItToEnd() {
        var instance = server.create("c1", Map.of());
        assertThat(server.change(instance, "start", false)).isEmpty();
        server.containers.stubborn.add("c1");
        var stop = new InstanceStateChange("stop", 1_000_000, false, false);
        assertThat(server.end(server.power.change(instance, stop)).err())
                .endsWith("it did not end within 600 s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "restart"})
    void aForcedStopWinsOverAnOperationThatWaitsForTheShutdown(String action) {
        var instance = server.create("c1", Map.of());
        assertThat(server.change(instance, "start", false)).isEmpty();
        var forced = new CompletableFuture<Operation>();
        var stop = new InstanceStateChange("stop", 1, true, false);
        server.containers.whileEnding = () -> forced.complete(server.power.change(instance, stop));

        assertThat(server.change(instance, action, false)).isEmpty();

        assertThat(server.end(forced.join()).err()).isEmpty();
        assertThat(server.containers.up).isEmpty();
    }

    @Test
    void aLostReplyAbandonsOnlyAnInstanceThatWasNotBuilt() {
        var built = server.create("c1", Map.of());
        var unbuilt =
                server.creation
                        .place(
                                "default",
                                TestServer.wanted("c2", Map.of(), built.own().devices()),
                                "")
                        .instance();

        server.creation.abandon(built);
        server.creation.abandon(unbuilt);

        assertThat(server.again(built).whole()).isTrue();
        assertThatThrownBy(() -> server.again(unbuilt)).hasMessageContaining("not found");
    }

    @Test
    void startsWhatCouldNotBeStartedAgainAtOnce() throws InterruptedException {
        var instance = server.create("c1", Map.of("security.privileged", "true"));
        assertThat(server.change(instance, "start", false)).isEmpty();
        server.containers.whileEnding = server::restrict;
        assertThat(server.change(instance, "restart", false)).contains("Privileged");
        server.database.write(Batch.builder().run("DELETE FROM projects_config").build());
        server.keeper.tidy();
        assertThat(server.containers.up).containsKey("c1");
    }

    /// It has asked for a reboot while the majority was lost.
    @Test
    void noticesLaterWhoEndsWhileTheDatabaseCannotBeWritten() throws InterruptedException {
        var instance = server.create("c1", Map.of());
        assertThat(server.change(instance, "start", false)).isEmpty();
        server.containers.rebooting.add("c1");
        server.containers.up.clear();
        server.database.write(
                Batch.builder()
                        .run(
                                "CREATE TRIGGER lost BEFORE INSERT ON instances_config BEGIN SELECT RAISE(ABORT, 'lost'); END")
                        .build());
        server.keeper.reconcile();
        server.database.write(Batch.builder().run("DROP TRIGGER lost").build());
        server.keeper.reconcile();
        assertThat(server.containers.up).containsKey("c1");
    }

    // recording a stop needs no devices, templates or random names
    @SuppressWarnings("NullAway")
    @Test
    void theLastMemberToShutDownNeedsNoQuorum() throws InterruptedException {
        var instance = server.create("c1", Map.of());
        assertThat(server.change(instance, "start", false)).isEmpty();
        var alone =
                new OtherDatabase(server.database) {
                    @Override
                    public <T> T readLatest(Query<T> query) {
                        throw new NoLeaderException("no majority");
                    }
                };
        var runner =
                new InstanceRunner(
                        alone,
                        server.containers,
                        server.freezer,
                        server.launches,
                        null,
                        server.volumes,
                        null,
                        server.events,
                        server.clock,
                        null);

        server.work.alone(instance.id(), held -> runner.stoppedForAWhile(held, instance));

        assertThat(server.again(instance).ownSetting(Instance.LAST_POWER)).isEqualTo("RUNNING");
    }

    @Test
    void endsAllWithTheHostAndRemembersThem() throws InterruptedException {
        var instance = server.create("c1", Map.of());
        server.create("c2", Map.of("boot.host_shutdown_action", "force-stop"));
        assertThat(server.change(instance, "start", false)).isEmpty();
        server.containers.up.put("c2", PowerState.RUNNING);
        server.containers.stubborn.add("c1");
        server.keeper.end();
        assertThat(server.containers.up).isEmpty();
        assertThat(server.again(instance).ownSetting(Instance.LAST_POWER)).isEqualTo("RUNNING");
    }
}
