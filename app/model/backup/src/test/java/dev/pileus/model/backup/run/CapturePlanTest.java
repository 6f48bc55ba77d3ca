package dev.pileus.model.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.backup.pause.InterruptionTarget;
import dev.pileus.model.backup.run.Consistency.Mode;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.CaptureFault.Cause;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.LxdStandIn;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.hosts.OwnHost;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CapturePlanTest {
    private static final long GB = 1_000_000_000;
    private static final OwnHost HOST = new OwnHost(Set.of("10:66:6a:00:00:01"));

    private final List<Instance> instances = new ArrayList<>();
    private final List<BackupCandidate> volumes = new ArrayList<>();
    private final List<Project> projects = new ArrayList<>();
    private Set<String> cramped = Set.of();
    private Set<String> obscured = Set.of();
    private BackupScope scope = BackupScope.EVERYTHING;

    @Test
    void theDefaultPausesUnlessOneSnapshotIsEnough() {
        running("alone", "zfs", Map.of("security.nesting", "true"), Map.of());
        running("plain", "dir", Map.of(), Map.of());
        running("reader", "zfs", Map.of(), Map.of("source", volume("docs"), "readonly", "true"));
        running("writer", "zfs", Map.of(), Map.of("source", volume("data")));
        running("owner", "zfs", Map.of(), Map.of("source", volume("own"), "dependent", "true"));
        running("nesting", "btrfs", Map.of("security.nesting", "true"), Map.of());
        running("exempt", "dir", Map.of(Consistency.MODE_KEY, "snapshot"), Map.of());

        assertThat(methods(plan(Consistency.DEFAULT)))
                .containsExactlyInAnyOrder(
                        "alone snapshot",
                        "plain paused",
                        "reader snapshot",
                        "docs stopped",
                        "writer paused",
                        "data paused",
                        "owner paused",
                        "nesting paused",
                        "exempt running");
    }

    @Test
    void theConsoleNeverPausesTheInstanceInWhichItRuns() {
        running("a", "dir", Map.of("volatile.eth0.hwaddr", "10:66:6A:00:00:01"), Map.of());
        running("b", "dir", Map.of("volatile.eth0.hwaddr", "10:66:6a:00:00:02"), Map.of());

        assertThat(methods(plan(Mode.AUTO))).containsExactly("a running OWN_HOST", "b paused");
        assertThat(plan(Mode.STOP).refused()).containsOnlyKeys("default/a");
    }

    @Test
    void replicasTakeTurns() {
        running("a", "dir", Map.of(ApartRules.KEY, "etcd"), Map.of());
        running("b", "dir", Map.of(), Map.of());

        assertThat(plan(Mode.AUTO).groups())
                .map(CaptureGroup::services)
                .containsExactly(Set.of("default/etcd"), Set.of());
    }

    @Test
    void withoutItsPauseAGroupKeepsItsCommandsAndAtomicSnapshots() {
        running("a", "dir", Map.of(), Map.of("source", volume("data")));
        var paused = plan(new Consistency(Mode.AUTO, 60, "sync", "")).groups().getFirst();

        var group = paused.unpaused(CaptureFault.of(Cause.TIMED_OUT));

        assertThat(group.interrupts()).isFalse();
        assertThat(group.targets()).map(InterruptionTarget::before).containsExactly("sync");
        assertThat(group.disks()).map(CaptureGroup.Disk::snapshot).containsExactly(false, true);
        assertThat(group.disks()).allMatch(disk -> disk.capture().fault().isPresent());
    }

    @Test
    void theDefaultBeginsOnlyAPauseThatFitsItsLimitAndItsPool() throws Exception {
        running("a", "dir", Map.of(), Map.of("source", volume("data")));
        var small = Map.of("default/a", 5 * GB);
        var large = Map.of("default/a", 7 * GB);

        assertThat(obstacle(Mode.AUTO, small, 90)).isEmpty();
        assertThat(obstacle(Mode.AUTO, large, 90))
                .contains(new CaptureFault(Cause.TOO_LARGE, 71, ""));
        assertThat(obstacle(Mode.PAUSE, large, 90)).isEmpty();
        var full = new CaptureFault(Cause.POOL_FULL, 5 * GB, "dir");
        assertThat(obstacle(Mode.AUTO, small, 95)).contains(full);
        assertThat(obstacle(Mode.PAUSE, small, 95)).contains(full);
    }

    @Test
    void aDiskOfUnknownSizeIsCopiedOnlyIfAllThatItsPoolHoldsWouldFit() throws Exception {
        running("a", "dir", Map.of(), Map.of());

        assertThat(obstacle(Mode.AUTO, Map.of(), 40)).isEmpty();
        assertThat(obstacle(Mode.AUTO, Map.of(), 50))
                .contains(CaptureFault.of(Cause.SIZE_UNKNOWN, "dir"));
        assertThat(obstacle(Mode.PAUSE, Map.of(), 50)).isEmpty();
    }

    @Test
    void aMeasuredPauseReplacesTheAssumedSpeed() {
        running("a", "dir", Map.of(), Map.of());
        var plan = plan(Mode.AUTO);
        var paused = new Capture(Capture.Method.PAUSED, 19_500, false, Optional.empty());
        var previous = Map.of("default/a", plan.expected().getFirst().read(paused, 30 * GB));

        assertThat(SnapshotCopies.seconds(plan.groups().getFirst(), 31 * GB, previous))
                .isEqualTo(30);
    }

    /// Judges the first group in a pool of 100 GB.
    private Optional<CaptureFault> obstacle(Mode mode, Map<String, Long> sizes, long used)
            throws Exception {
        try (var lxd = new LxdStandIn(LxdStandIn.Release.LXD_6_9);
                var client = lxd.client()) {
            lxd.answer(
                    "/1.0/storage-pools/dir/resources",
                    Map.of("space", Map.of("total", 100 * GB, "used", used * GB)));
            return new SnapshotCopies(client, new DiskSizes(client, contents()), room(Map.of()))
                    .obstacle(plan(mode).groups().getFirst(), sizes);
        }
    }

    @Test
    void theModeSnapshotUsesOnlyAtomicSnapshotsAndInterruptsNothing() {
        running("alone", "zfs", Map.of(), Map.of());
        running("plain", "dir", Map.of(), Map.of());
        running("reader", "zfs", Map.of(), Map.of("source", volume("docs"), "readonly", "true"));
        running("writer", "zfs", Map.of(), Map.of("source", volume("data")));

        var plan = plan(Mode.SNAPSHOT);

        assertThat(methods(plan))
                .containsExactlyInAnyOrder(
                        "alone snapshot",
                        "plain running",
                        "reader snapshot",
                        "docs stopped",
                        "writer separate",
                        "data separate");
        assertThat(targets(plan)).isEmpty();
    }

    @Test
    void aPauseCoversAllThatShareAVolumeButRunsCommandsOnlyInTheScope() {
        var shared = Map.of("source", volume("data"));
        running(
                "a",
                "dir",
                Map.of(Consistency.MODE_KEY, "stop", Consistency.MAX_PAUSE_KEY, "7"),
                shared);
        running("b", "dir", Map.of(), shared);
        running("c", "dir", Map.of(), Map.of());
        scope = new BackupScope(List.of(), List.of("a"));

        var plan = plan(new Consistency(Mode.SNAPSHOT, 60, "sync", ""));

        assertThat(methods(plan)).containsExactly("a paused", "data paused");
        assertThat(targets(plan)).containsExactly("a STOP sync", "b PAUSE ");
        assertThat(plan.shutdowns())
                .containsExactly(new ShutdownLimit(new InstanceKey("default", "a"), 120, false));
        assertThat(plan.groups()).singleElement().matches(one -> one.maxPause().toSeconds() == 7);
    }

    @Test
    void anInstanceThatAsksForSnapshotsIsNeverInterrupted() {
        var shared = Map.of("source", volume("data"));
        running("a", "dir", Map.of(Consistency.MODE_KEY, "snapshot"), shared);
        running("b", "dir", Map.of(), shared);

        var plan = plan(Mode.PAUSE);

        assertThat(targets(plan)).isEmpty();
        assertThat(methods(plan)).contains("a running", "b running EXEMPT", "data separate");
        assertThat(methods(plan(Mode.AUTO))).isEqualTo(methods(plan));
    }

    @Test
    void aBadKeyRefusesOnlyItsGroup() {
        running(
                "a",
                "dir",
                Map.of(Consistency.MAX_PAUSE_KEY, "1m"),
                Map.of("source", volume("data")));
        running("b", "dir", Map.of(), Map.of());

        var plan = plan(Mode.PAUSE);

        assertThat(plan.refused()).containsOnlyKeys("default/a", "default/zfs/data");
        assertThat(methods(plan)).containsExactly("b paused");
    }

    @Test
    void aVolumeWithAnUnlistedUserIsReadWhileRunning() {
        volume("data", "/1.0/instances/hidden?project=other");

        assertThat(methods(plan(Mode.PAUSE))).containsExactly("data running HIDDEN_WRITER");
        assertThat(methods(plan(Mode.SNAPSHOT))).containsExactly("data running");
    }

    @Test
    void aVolumeWhoseUsersMayBeHiddenKeepsItsSnapshotButClaimsNoMoment() {
        volume("idle");
        running("a", "dir", Map.of(), Map.of("source", volume("data")));
        obscured = Set.of("default/zfs/idle", "default/zfs/data");

        var plan = plan(Mode.PAUSE);

        assertThat(methods(plan))
                .containsExactly(
                        "a paused", "data running HIDDEN_WRITER", "idle running HIDDEN_WRITER");
        assertThat(volumes).map(plan::takesSnapshot).containsExactly(false, true);
    }

    @Test
    void aProjectThatBlocksSnapshotsIsNeitherPromisedOneMomentNorPausedInVain() {
        projects.add(new Project("default", "", Map.of("restricted", "true"), List.of()));
        running("a", "zfs", Map.of(), Map.of());

        assertThat(methods(plan(Mode.SNAPSHOT))).containsExactly("a running");
        assertThat(plan(Mode.SNAPSHOT).remarks()).hasSize(1);
        assertThat(methods(plan(Mode.AUTO))).containsExactly("a running FORBIDDEN");
        assertThat(plan(Mode.STOP).refused()).containsOnlyKeys("default/a");
        assertThat(targets(plan(Mode.STOP))).isEmpty();

        var allowing = Map.of("restricted", "true", "restricted.snapshots", "allow");
        projects.set(0, new Project("default", "", allowing, List.of()));
        assertThat(methods(plan(Mode.PAUSE))).containsExactly("a paused");
    }

    @Test
    void onlyAChosenPauseKeepsItsSnapshotDespiteLackOfRoom() {
        running("a", "zfs", Map.of(), Map.of());
        cramped = Set.of("default/a");

        assertThat(methods(plan(Mode.AUTO))).containsExactly("a running MEMBER_FULL");

        assertThat(methods(plan(Mode.SNAPSHOT))).containsExactly("a running");
        assertThat(methods(plan(Mode.PAUSE))).containsExactly("a paused");
    }

    @Test
    void anInstanceThatMayNotBeStartedIsNotStopped() {
        running("a", "dir", Map.of("security.protection.start", "true"), Map.of());

        assertThat(targets(plan(Mode.STOP))).containsExactly("a PAUSE ");
    }

    @Test
    void saysThatNoSelectedInstanceRunsACommand() {
        running("a", "dir", Map.of(), Map.of("source", volume("data")));
        assertThat(plan(new Consistency(Mode.PAUSE, 60, "lock", "unlock")).remarks()).isEmpty();

        scope = new BackupScope(List.of(), List.of("data"));

        var unused = Remark.caution("backup.consistency.unused");
        assertThat(plan(new Consistency(Mode.PAUSE, 60, "lock", "")).remarks())
                .containsExactly(unused);
        assertThat(plan(new Consistency(Mode.SNAPSHOT, 60, "", "unlock")).remarks())
                .containsExactly(unused);
        assertThat(plan(Mode.PAUSE).remarks()).isEmpty();
    }

    @Test
    void warnsOfADirPoolThatItsSnapshotsWouldFill() throws Exception {
        running("a", "dir", Map.of(), Map.of("source", volume("data")));
        running("b", "dir", Map.of(), Map.of());
        running("c", "dir", Map.of(), Map.of());

        assertThat(shortages(Mode.AUTO, 42))
                .containsExactly(
                        Remark.caution(
                                "backup.room.pool.short",
                                "dir",
                                new Phrase.Bytes(42),
                                new Phrase.Bytes(40)));
        assertThat(shortages(Mode.AUTO, 40)).isEmpty();
        assertThat(shortages(Mode.SNAPSHOT, 50)).isEmpty();
    }

    private List<Remark> shortages(Mode mode, long size) throws Exception {
        try (var lxd = new LxdStandIn(LxdStandIn.Release.LXD_6_9);
                var client = lxd.client()) {
            lxd.answer(
                    "/1.0/storage-pools/dir/resources",
                    Map.of("space", Map.of("total", 100, "used", 60)));
            var sizes =
                    Map.of(
                            "default/a",
                            size,
                            "default/b",
                            size,
                            "default/c",
                            size,
                            "default/zfs/data",
                            99L);
            return room(sizes).inPool(client, "", "dir", plan(mode).groups()).stream().toList();
        }
    }

    private static BackupRoom room(Map<String, Long> sizes) {
        return new BackupRoom(
                sizes,
                Set.of(),
                0,
                0,
                OptionalLong.empty(),
                false,
                Map.of(),
                Set.of(),
                Map.of(),
                Map.of());
    }

    private CapturePlan plan(Mode mode) {
        return plan(new Consistency(mode, 60, "", ""));
    }

    private CapturePlan plan(Consistency options) {
        return new CapturePlan(contents(), contents().selected(), options, cramped, obscured, HOST);
    }

    private ScopeContents contents() {
        var pools =
                Stream.of("dir", "zfs", "btrfs")
                        .map(name ->
                                Json.mapper()
                                        .convertValue(
                                                Map.of("name", name, "driver", name),
                                                StoragePool.class))
                        .toList();
        return new ScopeContents(scope, projects, pools, instances, volumes);
    }

    private void running(
            String name, String pool, Map<String, String> config, Map<String, String> attached) {
        var disk = new HashMap<>(attached);
        disk.putAll(Map.of("type", "disk", "pool", "zfs", "path", "/data"));
        var devices =
                Map.of(
                        "root",
                        Map.of("type", "disk", "path", "/", "pool", pool),
                        "data",
                        disk,
                        "eth0",
                        Map.of("type", "nic"));
        var fields =
                Map.of(
                        "name",
                        name,
                        "project",
                        "default",
                        "status_code",
                        103,
                        "expanded_config",
                        config,
                        "expanded_devices",
                        devices);
        instances.add(Json.mapper().convertValue(fields, Instance.class));
    }

    private String volume(String name, String... users) {
        var fields = Map.of("name", name, "type", "custom", "used_by", List.of(users));
        volumes.add(
                BackupCandidate.of(
                        "default", "zfs", Json.mapper().convertValue(fields, StorageVolume.class)));
        return name;
    }

    private static List<String> methods(CapturePlan plan) {
        return plan.expected().stream()
                .map(item ->
                        item.name()
                                + " "
                                + item.capture().method().id()
                                + item.capture()
                                        .fault()
                                        .map(fault -> " " + fault.cause())
                                        .orElse(""))
                .toList();
    }

    private static List<String> targets(CapturePlan plan) {
        return plan.groups().stream()
                .flatMap(group -> group.targets().stream())
                .map(one -> one.key().name() + " " + one.action() + " " + one.before())
                .toList();
    }
}
