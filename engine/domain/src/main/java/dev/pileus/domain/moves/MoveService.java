package dev.pileus.domain.moves;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.Instance.InstancePost;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.CreationService.Build;
import dev.pileus.domain.instances.InstanceDelivery;
import dev.pileus.domain.instances.InstanceRunner;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.InstancesService;
import dev.pileus.domain.instances.PoolMove;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.placement.Placement.PlacementNeeds;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.volumes.Volumes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Moves instances from this member to others on request (contract 15.4). Invalid requests fail
/// with [ApiException]. Safe for use by many threads.
public final class MoveService implements InstanceDelivery {
    private final Database database;
    private final ThisMember here;
    private final OperationsService operations;
    private final PlacementService placement;
    private final InstancesService instances;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final InstanceMigration migration;
    private final Peers peers;
    private final PoolMove pools;
    private final InstantSource time;

    public MoveService(
            Database database,
            ThisMember here,
            OperationsService operations,
            PlacementService placement,
            InstancesService instances,
            KeyedLocks work,
            InstanceRunner power,
            InstanceMigration migration,
            Peers peers,
            PoolMove pools,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.operations = operations;
        this.placement = placement;
        this.instances = instances;
        this.work = work;
        this.power = power;
        this.migration = migration;
        this.peers = peers;
        this.pools = pools;
        this.time = time;
    }

    /// Starts an operation that moves an instance to another storage pool, another member, or both.
    ///
    /// @param target a member name, `@GROUP`, or empty to stay on this member
    /// @throws ApiException 400 if the instance is up or the move is not supported; also any
    ///   placement error
    public Operation moving(StoredInstance instance, InstancePost wanted, String target) {
        demandPossible(instance, wanted, target);
        demandDown(instance, wanted.live());
        var wish = PlacementTarget.of(target);
        if (wish instanceof PlacementTarget.OnMember(var name) && name.equals(here.name())) {
            throw new ApiException(400, "Requested target server is the same as current server");
        }
        var home = target.isEmpty() ? Optional.<Member>empty() : Optional.of(home(instance, wish));
        home.ifPresent(member ->
                database.read(reader -> {
                    LocalVolumes.demandOn(reader, instance, member);
                    return member;
                }));
        return operations.start(
                BackgroundTask.of(
                                "Migrating instance",
                                progress ->
                                        work.alone(
                                                instance.id(),
                                                held ->
                                                        move(
                                                                held, instance, wanted, wish, home,
                                                                progress)))
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    private void demandPossible(StoredInstance instance, InstancePost wanted, String target) {
        if (!target.isEmpty() && !here.isClustered()) {
            throw new ApiException(400, "Target only allowed when clustered");
        }
        if (!isSame(wanted.project(), instance.project())) {
            throw new ApiException(
                    400, "This server does not move instances between projects: copy it");
        }
        if (!wanted.pool().isEmpty()) {
            database.read(reader -> Projects.known(reader, instance.project()))
                    .demandPool(wanted.pool());
        }
        var pool = InstanceVolumes.rootPool(instance.expandedDevices());
        if (target.isEmpty() && isSame(wanted.pool(), pool)) {
            throw new ApiException(400, "The instance is there already");
        }
        if (wanted.instanceOnly()) {
            throw new ApiException(400, "Snapshots move with their instance: delete them first");
        }
        if (!target.isEmpty() && !isSame(wanted.name(), instance.name())) {
            throw new ApiException(400, "Rename the instance first, then move it");
        }
    }

    private static boolean isSame(String wanted, String present) {
        return wanted.isEmpty() || wanted.equals(present);
    }

    private void demandDown(StoredInstance instance, boolean live) {
        if (power.power(instance).isUp()) {
            throw new ApiException(
                    400,
                    live
                            ? "Unable to perform live container migration: stop the instance, or use --stateless"
                            : "Instance must be stopped to be moved statelessly");
        }
    }

    private Member home(StoredInstance instance, PlacementTarget wish) {
        var online = placement.online();
        var chosen =
                database.readLatest(reader -> {
                    var project = Projects.known(reader, instance.project());
                    Instances.demandTargets(project);
                    return placement.choose(
                            reader,
                            online,
                            new PlacementNeeds(
                                    wish,
                                    instance.own().architecture(),
                                    PlacementService.allowedGroups(project),
                                    Set.of(here.id())));
                });
        return known(chosen.name());
    }

    private Member known(String name) {
        return database.read(reader -> MembersReader.known(reader, name));
    }

    @Override
    public void take(Held held, StoredInstance instance, String member, Progress progress)
            throws InterruptedException {
        migration.carryAsItIs(
                held,
                latest(instance),
                known(member),
                MemberPhase.CREATED,
                Map.of(),
                new TransferProgress(progress, instance.name(), time));
    }

    @Override
    public void build(StoredInstance instance, NewInstance wanted) {
        peers.ask(known(instance.location()), new Build(instance.id(), wanted));
    }

    @Override
    public void start(StoredInstance instance, String member) {
        peers.ask(known(member), new InstanceStart(instance.id()));
    }

    private void move(
            Held held,
            StoredInstance instance,
            InstancePost wanted,
            PlacementTarget wish,
            Optional<Member> home,
            Progress progress)
            throws InterruptedException {
        var before = latest(instance);
        // it may have been started while this waited for the lock
        demandDown(before, wanted.live());
        if (changes(before.own(), wanted)) {
            instances.update(before, present -> changed(present, wanted));
        }
        if (!isSame(wanted.pool(), InstanceVolumes.rootPool(before.expandedDevices()))) {
            pools.move(held, latest(instance), wanted.pool());
        }
        if (home.isPresent()) {
            migration.carry(
                    held,
                    latest(instance),
                    home.get(),
                    MemberPhase.CREATED,
                    keys(wish),
                    new TransferProgress(progress, instance.name(), time));
        } else if (!isSame(wanted.name(), instance.name())) {
            instances.rename(held, latest(instance), wanted.name());
        }
    }

    private static Map<String, String> keys(PlacementTarget wish) {
        return wish instanceof PlacementTarget.InGroup(var group)
                ? Map.of(Instance.CLUSTER_GROUP, group)
                : Map.of();
    }

    private static boolean changes(InstanceUpdate present, InstancePost wanted) {
        var changed = changed(present, wanted);
        return !Objects.equals(present, changed);
    }

    private static InstanceUpdate changed(InstanceUpdate present, InstancePost wanted) {
        return new InstanceUpdate(
                present.architecture(),
                wanted.config() == null ? present.config() : wanted.config(),
                wanted.devices() == null ? present.devices() : wanted.devices(),
                present.ephemeral(),
                wanted.profiles() == null ? present.profiles() : wanted.profiles(),
                present.stateful(),
                present.description(),
                "");
    }

    private StoredInstance latest(StoredInstance instance) {
        return database.readLatest(reader -> Instances.find(reader, instance.id()))
                .filter(now -> now.member() == here.id())
                .orElseThrow(() -> new ApiException(404, "Instance not found"));
    }

    /// Requests that a member start one of its instances, unless it is already up.
    public record InstanceStart(long instance) implements Message<Done> {
        @Override
        public Class<Done> answer() {
            return Done.class;
        }

        @Override
        public Duration timeout() {
            return Duration.ofDays(1);
        }
    }

    /// Checks custom volumes, which are local to one member and do not migrate with an instance.
    private static final class LocalVolumes {
        private LocalVolumes() {}

        /// Checks that the target member has every custom volume that the instance requires.
        ///
        /// @throws ApiException 400 if one is missing
        static void demandOn(Reader reader, StoredInstance instance, Member home) {
            var owner = Projects.owner(reader, instance.project(), Feature.STORAGE_VOLUMES).name();
            new TreeMap<>(instance.expandedDevices())
                    .forEach((name, keys) -> {
                        var pool = keys.getOrDefault("pool", "");
                        var source = keys.getOrDefault("source", "");
                        if (isVolume(keys)
                                && Volumes.all(reader).stream()
                                        .noneMatch(volume ->
                                                volume.member() == home.id()
                                                        && volume.pool().equals(pool)
                                                        && volume.project().equals(owner)
                                                        && volume.name().equals(source))) {
                            throw new ApiException(
                                    400,
                                    "Storage volume \"%s\" for disk \"%s\" is not on member \"%s\""
                                            .formatted(source, name, home.name()));
                        }
                    });
        }

        private static boolean isVolume(Map<String, String> keys) {
            return "disk".equals(keys.get("type"))
                    && !keys.getOrDefault("pool", "").isEmpty()
                    && !keys.getOrDefault("source", "").isEmpty()
                    && !"false".equals(keys.get("required"));
        }
    }
}
