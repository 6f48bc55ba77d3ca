package dev.pileus.domain.moves;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.Instance.InstancePost;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.groups.GroupMembership;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.creation.CreationService.Build;
import dev.pileus.domain.instances.creation.InstanceDelivery;
import dev.pileus.domain.instances.lifecycle.InstanceRelocation;
import dev.pileus.domain.instances.lifecycle.SnapshotsService;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.placement.Placement.PlacementNeeds;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.projects.Projects;
import dev.pileus.scriptlet.PlacementRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Moves instances from this member to others on request (contract 15.4). Invalid requests fail
/// with [ApiException]. Safe for use by many threads.
public final class MoveService implements InstanceDelivery {
    private final Database database;
    private final ThisMember here;
    private final OperationsService operations;
    private final PlacementService placement;
    private final SnapshotsService snapshots;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final InstanceMigration migration;
    private final RunningMove running;
    private final Peers peers;
    private final InstanceRelocation relocation;
    private final InstantSource time;

    public MoveService(
            Database database,
            ThisMember here,
            OperationsService operations,
            PlacementService placement,
            SnapshotsService snapshots,
            KeyedLocks work,
            InstanceRunner power,
            InstanceMigration migration,
            Peers peers,
            InstanceRelocation relocation,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.operations = operations;
        this.placement = placement;
        this.snapshots = snapshots;
        this.work = work;
        this.power = power;
        this.migration = migration;
        this.running = new RunningMove(database, here, work, power, migration, peers, time);
        this.peers = peers;
        this.relocation = relocation;
        this.time = time;
    }

    /// Starts an operation that moves an instance to another member, project or storage pool, and
    /// may rename and reconfigure it on the way. If the move fails, all of that is reverted.
    ///
    /// @param target a member name, `@GROUP`, or empty to stay on this member unless the new
    ///   project may not use it
    /// @throws ApiException 400 if the instance is up and no `refresh` allows its restart, or if
    ///   the move is not supported; also any placement error
    public Operation moving(StoredInstance instance, InstancePost wanted, String target) {
        requirePossible(wanted, target);
        if (!wanted.refresh()) {
            requireDown(instance, wanted.live());
        }
        var wish = PlacementTarget.of(target);
        var allowedHere = isAllowedHere(instance, wanted.project());
        var staying = target.isEmpty() ? allowedHere : target.equals(here.name());
        var planned = relocation.plan(instance, wanted, staying);
        if (staying && !InstanceRelocation.differ(instance, planned)) {
            throw new ApiException(
                    400,
                    target.isEmpty()
                            ? "The instance is there already"
                            : "Requested target server is the same as current server");
        }
        var restarts =
                wanted.refresh() && !staying && !InstanceRelocation.differ(instance, planned);
        if (wanted.refresh() && !restarts && power.power(instance).isUp()) {
            throw new ApiException(
                    400,
                    "Instance must be stopped to change its name, project, storage pool or configuration during a move");
        }
        if (wanted.instanceOnly() && !staying && !snapshots.list(instance).isEmpty()) {
            throw new ApiException(400, "Snapshots move with their instance: delete them first");
        }
        if (staying && !allowedHere) {
            throw new ApiException(
                    403,
                    "Cluster member \"%s\" may not be used in that project".formatted(here.name()));
        }
        var home = staying ? Optional.<Member>empty() : Optional.of(home(planned, wish));
        home.ifPresent(member ->
                database.read(reader -> {
                    LocalVolumes.requireOn(reader, planned, member);
                    return member;
                }));
        return operations.start(
                BackgroundTask.of(
                                "Migrating instance",
                                progress -> {
                                    if (restarts) {
                                        running.run(
                                                instance,
                                                _ -> {},
                                                home.orElseThrow(),
                                                keys(wish),
                                                new TransferProgress(
                                                        progress, instance.name(), time));
                                    } else {
                                        work.alone(
                                                instance.id(),
                                                held ->
                                                        move(
                                                                held, instance, wanted, wish, home,
                                                                progress));
                                    }
                                })
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    private void requirePossible(InstancePost wanted, String target) {
        if (wanted.refresh() && wanted.live()) {
            throw new ApiException(400, "A move with refresh must be stateless");
        }
        if (!target.isEmpty() && !here.isClustered()) {
            throw new ApiException(400, "Target only allowed when clustered");
        }
        // Rejects a request without target, project or pool: it asks to send the instance to
        // another server.
        if (target.isEmpty() && wanted.project().isEmpty() && wanted.pool().isEmpty()) {
            throw new ApiException(400, "The instance is there already");
        }
    }

    /// Returns false if the instance enters a project whose cluster groups exclude this member.
    private boolean isAllowedHere(StoredInstance instance, String project) {
        if (!here.isClustered() || project.isEmpty() || project.equals(instance.project())) {
            return true;
        }
        Caller.requireUse(project);
        return database.readLatest(reader -> {
            var allowed = PlacementService.allowedGroups(Projects.known(reader, project));
            return allowed.isEmpty()
                    || GroupMembership.byMember(reader)
                            .getOrDefault(here.name(), List.of())
                            .stream()
                            .anyMatch(allowed::contains);
        });
    }

    private void requireDown(StoredInstance instance, boolean live) {
        if (power.power(instance).isUp()) {
            throw new ApiException(
                    400,
                    live
                            ? "Unable to perform live container migration: stop the instance, or use --stateless --refresh to restart it on the target"
                            : "Instance must be stopped to be moved statelessly");
        }
    }

    private Member home(StoredInstance instance, PlacementTarget asked) {
        var wish = placement.hasScriptlet() ? scripted(instance, asked) : asked;
        var online = placement.online();
        var chosen =
                database.readLatest(reader ->
                        placement.choose(
                                reader,
                                online,
                                needs(reader, instance, asked, Set.of(here.id())).withWish(wish)));
        return known(chosen.name());
    }

    /// Returns the member that the placement scriptlet chooses, or else the requested target. As in
    /// Incus, the candidates of a cluster group include the instance's current member.
    private PlacementTarget scripted(StoredInstance instance, PlacementTarget asked) {
        var online = placement.online();
        var candidates =
                database.readLatest(reader ->
                        placement.offer(reader, online, needs(reader, instance, asked, Set.of())));
        var chosen =
                placement.consult(
                        instance.placementRequest(PlacementRequest.Reason.RELOCATION), candidates);
        if (chosen.isPresent() && chosen.get().id() == here.id()) {
            throw new ApiException(400, "Requested target server is the same as current server");
        }
        return chosen.isPresent() ? new PlacementTarget.OnMember(chosen.get().name()) : asked;
    }

    /// Returns the constraints on a requested move; 403 for a target if the project forbids one.
    public static PlacementNeeds needs(
            Reader reader, StoredInstance instance, PlacementTarget wish, Set<Long> excluded) {
        var project = Projects.known(reader, instance.project());
        if (!(wish instanceof PlacementTarget.Anywhere)) {
            Instances.requireTargets(project);
        }
        return new PlacementNeeds(
                wish,
                instance.own().architecture(),
                PlacementService.allowedGroups(project),
                excluded);
    }

    private Member known(String name) {
        return database.read(reader -> MembersReader.known(reader, name));
    }

    @Override
    public void take(Held held, StoredInstance instance, String member, Progress progress)
            throws InterruptedException {
        migration.migrateEvenIfIncomplete(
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
        // Checks again that the instance is stopped: it may have been started during the wait for
        // its lock.
        requireDown(before, wanted.live());
        if (!before.whole() || !before.project().equals(instance.project())) {
            throw new ApiException(404, "Instance not found");
        }
        var moved = relocation.move(held, before, wanted, home.isEmpty());
        if (home.isEmpty()) {
            if (wanted.instanceOnly()) {
                snapshots.deleteAll(moved);
            }
            return;
        }
        try {
            migration.carry(
                    held,
                    moved,
                    home.get(),
                    MemberPhase.CREATED,
                    keys(wish),
                    new TransferProgress(progress, moved.name(), time));
        } catch (RuntimeException | InterruptedException e) {
            try {
                relocation.moveBack(held, latest(moved), before);
            } catch (RuntimeException stuck) {
                e.addSuppressed(stuck);
            }
            throw e;
        }
    }

    /// Returns the keys that record the target. An instance that is placed anew loses its cluster
    /// group, or an evacuation would search only members that its project may not use.
    private static Map<String, String> keys(PlacementTarget wish) {
        return switch (wish) {
            case PlacementTarget.InGroup(var group) -> Map.of(Instance.CLUSTER_GROUP, group);
            case PlacementTarget.Anywhere _ -> Map.of(Instance.CLUSTER_GROUP, "");
            case PlacementTarget.OnMember _ -> Map.of();
        };
    }

    private StoredInstance latest(StoredInstance instance) {
        return database.readLatest(reader -> Instances.find(reader, instance.id()))
                .filter(now -> now.member() == here.id())
                .orElseThrow(() -> new ApiException(404, "Instance not found"));
    }

    /// Requests that a member start one of its instances, unless it is already up.
    @JsonTypeName("MoveService.InstanceStart")
    public record InstanceStart(long instance) implements Message.Command {
        @Override
        public Duration timeout() {
            return Duration.ofDays(1);
        }
    }
}
