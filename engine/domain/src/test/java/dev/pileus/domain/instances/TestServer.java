package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Clock;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.creation.CreationService;
import dev.pileus.domain.instances.creation.ImageSource;
import dev.pileus.domain.instances.creation.ImageSource.BaseImage;
import dev.pileus.domain.instances.creation.ImageVolumes;
import dev.pileus.domain.instances.creation.InstanceBuilder;
import dev.pileus.domain.instances.creation.InstanceDelivery;
import dev.pileus.domain.instances.creation.InstanceDraftFactory;
import dev.pileus.domain.instances.creation.InstanceReservation;
import dev.pileus.domain.instances.creation.RebuildService;
import dev.pileus.domain.instances.creation.RootVolumeFiller;
import dev.pileus.domain.instances.lifecycle.InstanceRecovery;
import dev.pileus.domain.instances.lifecycle.InstanceSupervisor;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.domain.instances.lifecycle.SnapshotsService;
import dev.pileus.domain.instances.power.ContainerSpecFactory;
import dev.pileus.domain.instances.power.InstanceRemoval;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.instances.power.PowerService;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.instances.rules.DiskSources;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.members.ClusterSettings.ConfiguredCluster;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.operations.TokenOperations;
import dev.pileus.domain.peers.NoPeers;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PlainFolders;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.PoolVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/// Instances on one member, with a pool `local`, an image `busybox` and containers that only
/// pretend.
public final class TestServer implements AutoCloseable {
    public static final Map<String, Map<String, String>> ROOT =
            Map.of("root", Map.of("type", "disk", "path", "/", "pool", "local"));

    /// An image that fails half way through unpacking.
    static final String BROKEN = "broken";

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    final Clock clock = new Clock();
    public final FakeContainers containers = new FakeContainers();
    public final FakeDevices devices = new FakeDevices();

    /// When templates were to be written, for whom.
    final List<String> occasions = new CopyOnWriteArrayList<>();

    public final LocalDatabase database;
    public final KeyedLocks work = new KeyedLocks();
    public final ThisMember here;
    final OperationsService operations;
    final InstanceLists lists;
    public final InstancesService instances;
    final PowerService power;
    final SnapshotsService snapshots;
    public final CreationService creation;
    final InstanceSupervisor keeper;
    final RebuildService rebuilds;
    final DeviceChecks checks;
    public final ContainerSpecFactory launches;
    final EventHub events;
    final InstanceVolumes volumes;
    final Path pool;

    final InstanceRunner runner;
    final InstanceFreezer freezer;

    /// Mounts the custom volumes.
    Function<PoolVolume, Path> mounter = PoolVolume::mount;

    private TestServer(Path folder, LocalDatabase database, ThisMember here) {
        this(folder, database, here, PlainVolumes.in(folder));
    }

    public TestServer(Path folder, LocalDatabase database, ThisMember here, LocalPools pools) {
        this.database = database;
        this.here = here;
        pool = folder.resolve("local");
        database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO storage_pools (id, name, driver, state) VALUES (1, 'local', 'dir', 1)")
                        .run(
                                "INSERT INTO storage_pools_nodes (storage_pool_id, node_id, state) SELECT 1, id, 1 FROM nodes")
                        .build());
        events = new EventHub(here, clock);
        var tokens = new TokenOperations(here, events, clock, UUID::randomUUID);
        operations = new OperationsService(database, here, events, clock, UUID::randomUUID, tokens);
        volumes = new InstanceVolumes(pools, PoolVolume::createCopyOf);
        var unpacked = new ImageVolumes(database, here, pools, work);
        var folders = new PlainFolders();
        var removal = new InstanceRemoval(database, containers, volumes, events, work);
        var disks =
                new DiskSources(
                        database,
                        volumes,
                        (within, path) -> Files.exists(path),
                        volume -> mounter.apply(volume));
        checks =
                new DeviceChecks(
                        new Devices(
                                (reader, project, network) -> false, config -> Optional.empty()),
                        disks);
        launches = new ContainerSpecFactory(volumes, disks, new NoNetworks(), () -> 1L << 30);
        freezer = new InstanceFreezer(containers, volumes);
        runner =
                new InstanceRunner(
                        database,
                        containers,
                        freezer,
                        launches,
                        devices,
                        volumes,
                        (volume, instance, occasion) ->
                                occasions.add(instance.name() + " " + occasion),
                        events,
                        clock,
                        new Random(1));
        lists = new InstanceLists(database, here, containers, new NoPeers());
        instances =
                new InstancesService(
                        database,
                        here,
                        operations,
                        events,
                        work,
                        runner,
                        checks,
                        volumes,
                        containers,
                        removal);
        power = new PowerService(database, operations, events, work, runner, removal);
        snapshots =
                new SnapshotsService(
                        database,
                        operations,
                        events,
                        work,
                        runner,
                        checks,
                        volumes,
                        clock.withZone(ZoneOffset.UTC));
        runner.beforeStart(snapshots::takeAtStartup);
        var reservation =
                new InstanceReservation(
                        database,
                        here,
                        new PlacementService(members(database), Instances::counts),
                        new InstanceDraftFactory(
                                new OneImage(),
                                Architecture.X86_64,
                                UUID::randomUUID,
                                new Random(1)),
                        new OneImage(),
                        checks,
                        volumes,
                        clock);
        var filler =
                new RootVolumeFiller(
                        database, new OneImage(), unpacked, volumes, folders, work, runner);
        var builder = new InstanceBuilder(database, filler, power, work, removal, events);
        creation = new CreationService(database, here, reservation, builder, operations);
        rebuilds =
                new RebuildService(
                        database, operations, events, work, runner, new OneImage(), filler);
        keeper =
                new InstanceSupervisor(
                        database,
                        here,
                        containers,
                        work,
                        runner,
                        removal,
                        snapshots,
                        new InstanceRecovery(
                                database, here, freezer, work, volumes, removal, clock));
    }

    public static TestServer standalone(Path folder) {
        return new TestServer(folder, TestDatabase.standalone(folder), ThisMember.standalone());
    }

    /// The first of the members named.
    public static TestServer first(Path folder, String... members) {
        var database = TestDatabase.cluster(folder, members);
        return new TestServer(folder, database, TestDatabase.member(1, members[0]));
    }

    private MembersService members(LocalDatabase open) {
        return new MembersService(
                open,
                () -> {
                    throw new IllegalStateException("Nobody asks for roles");
                },
                new Liveness(clock, _ -> false),
                new ConfiguredCluster(new ConfigValues(open)),
                List.of(),
                events);
    }

    /// Made from the image.
    public static NewInstance wanted(String name, Map<String, String> config) {
        return wanted(name, config, ROOT);
    }

    static NewInstance wanted(
            String name, Map<String, String> config, Map<String, Map<String, String>> devices) {
        return new NewInstance(
                name,
                "",
                "",
                InstanceSource.image("busybox"),
                config,
                devices,
                null,
                false,
                false,
                "",
                false);
    }

    static NewInstance copy(String name, String source) {
        return copy(name, source, Map.of(), Map.of());
    }

    static NewInstance copy(
            String name,
            String source,
            Map<String, String> config,
            Map<String, Map<String, String>> devices) {
        return new NewInstance(
                name,
                "",
                "",
                InstanceSource.copy(source, ""),
                config,
                devices,
                null,
                false,
                false,
                "",
                false);
    }

    public StoredInstance create(String name, Map<String, String> config) {
        return create(wanted(name, config));
    }

    StoredInstance create(NewInstance wanted) {
        var placed = creation.place("default", wanted, "");
        assertThat(end(creation.build(placed, wanted, new NoWay())).err()).isEmpty();
        return instances.find("default", placed.instance().name());
    }

    /// Asks for a change, and tells why it failed.
    public String change(StoredInstance instance, String action, boolean force) {
        return end(power.change(instance, new InstanceStateChange(action, 1, force, false))).err();
    }

    /// The project allows less from now on: no privileged containers, for instance.
    void restrict() {
        database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'restricted', 'true')")
                        .build());
    }

    Operation end(Operation operation) {
        var ended = operations.await(operation.id(), TIMEOUT);
        assertThat(ended.isFinished()).isTrue();
        return ended;
    }

    /// Sets configuration keys without validation.
    void set(StoredInstance instance, Map<String, String> keys) {
        database.change(reader -> InstanceStatements.set(Instances.latest(reader, instance), keys));
    }

    public StoredInstance again(StoredInstance instance) {
        return instances.find(instance.project(), instance.name());
    }

    Path rootfs(String handle) {
        return pool.resolve("containers").resolve(handle).resolve("rootfs");
    }

    @Override
    public void close() {
        operations.close();
        database.close();
    }

    /// Everything stays here.
    static final class NoWay implements InstanceDelivery {
        @Override
        public void take(Held held, StoredInstance instance, String member, Progress progress) {
            throw new IllegalStateException("There are no others");
        }

        @Override
        public void build(StoredInstance instance, NewInstance wanted) {
            throw new IllegalStateException("There are no others");
        }

        @Override
        public void start(StoredInstance instance, String member) {
            throw new IllegalStateException("There are no others");
        }
    }

    /// An image with one file in it.
    private static final class OneImage implements ImageSource {
        @Override
        public Optional<BaseImage> find(Reader reader, String project, InstanceSource wanted) {
            if (wanted.alias().equals(BROKEN)) {
                return Optional.of(
                        new BaseImage(
                                BROKEN, "x86_64", "container", Map.of("os", "other"), List.of()));
            }
            return wanted.alias().equals("busybox")
                    ? Optional.of(
                            new BaseImage(
                                    "abc",
                                    "x86_64",
                                    "container",
                                    Map.of("os", "busybox"),
                                    List.of()))
                    : Optional.empty();
        }

        @Override
        public InstanceSource fetch(
                String project,
                InstanceSource wanted,
                List<String> architectures,
                Progress progress) {
            throw new IllegalStateException("There are no other servers");
        }

        @Override
        public Batch use(String fingerprint) {
            return Batch.builder()
                    .run(
                            "UPDATE images SET last_use_date = 'used' WHERE fingerprint = ?",
                            fingerprint)
                    .build();
        }

        @Override
        public void unpack(String project, BaseImage image, Path folder, Progress progress) {
            try {
                Files.createDirectories(folder.resolve("rootfs"));
                Files.writeString(folder.resolve("rootfs/note"), "from the image");
                Files.writeString(folder.resolve("unpacked-in"), folder.getFileName().toString());
                if (image.fingerprint().equals(BROKEN)) {
                    throw new ApiException(500, "tar failed");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
