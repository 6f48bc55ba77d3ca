package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.Instance.InstancePost;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.MoveService;
import dev.pileus.domain.moves.SharedMigration;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.scriptlet.PlacementRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Moves an instance on a shared pool away from an offline member on request. The member is fenced
/// first, and the instance arrives stopped. Thread-safe.
public final class OfflineMoveService {
    private final Database database;
    private final ThisMember here;
    private final OperationsService operations;
    private final PlacementService placement;
    private final TakeoverService takeovers;
    private final Peers peers;

    public OfflineMoveService(
            Database database,
            ThisMember here,
            OperationsService operations,
            PlacementService placement,
            TakeoverService takeovers,
            Peers peers) {
        this.database = database;
        this.here = here;
        this.operations = operations;
        this.placement = placement;
        this.takeovers = takeovers;
        this.peers = peers;
    }

    /// Returns whether the instance is on a shared pool and its member is down.
    public boolean applies(StoredInstance instance) {
        return instance.member() != here.id()
                && database.read(reader -> Instances.hasSharedRoot(reader, instance))
                && peers.isDown(
                        database.read(reader -> MembersReader.known(reader, instance.member())));
    }

    /// Starts the operation that moves an instance.
    ///
    /// @param target a member's name, or `@GROUP`
    /// @throws ApiException 400 if the request changes more than the member; also any placement
    ///   error
    public Operation moving(StoredInstance instance, InstancePost wanted, String target) {
        if (!instance.whole() || changesMore(instance, wanted)) {
            throw new ApiException(400, "Instance server is currently offline");
        }
        var wish = PlacementTarget.of(target);
        var home = choose(instance, wish, placement.online());
        return operations.start(
                BackgroundTask.of("Migrating instance", _ -> move(instance, home, wish))
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    private static boolean changesMore(StoredInstance instance, InstancePost wanted) {
        return !List.of("", instance.name()).contains(wanted.name())
                || !List.of("", instance.project()).contains(wanted.project())
                || !wanted.pool().isEmpty()
                || wanted.instanceOnly()
                || (wanted.config() != null && !wanted.config().isEmpty())
                || (wanted.devices() != null && !wanted.devices().isEmpty())
                || (wanted.profiles() != null
                        && !wanted.profiles().equals(instance.own().profiles()));
    }

    private long choose(StoredInstance instance, PlacementTarget wish, Set<Long> online) {
        var candidates =
                database.readLatest(reader -> {
                    var need = MoveService.needs(reader, instance, wish, Set.of(instance.member()));
                    var best = placement.choose(reader, online, need);
                    return placement.hasScriptlet()
                            ? placement.offer(reader, online, need)
                            : List.of(best);
                });
        return placement
                .consult(instance.placementRequest(PlacementRequest.Reason.RELOCATION), candidates)
                .orElseGet(candidates::getFirst)
                .id();
    }

    private void move(StoredInstance instance, long home, PlacementTarget wish)
            throws InterruptedException {
        var online = placement.online();
        database.change(reader -> {
            var earlier =
                    Takeover.find(reader, instance.id())
                            .filter(found ->
                                    found.source() == instance.member()
                                            && found.stage() != Takeover.Stage.STARTING);
            if (earlier.filter(found -> !found.isUnattended(online)).isPresent()) {
                throw new ApiException(409, "The instance is being moved already");
            }
            var _ = SharedMigration.rescue(reader, instance, home, Map.of());
            var takeover = Takeover.waiting(instance, false);
            return Batch.builder()
                    .add(earlier.map(Takeover::delete).orElseGet(Batch::empty))
                    .add(takeover.insert())
                    .add(takeover.assign(instance, home))
                    .build();
        });
        takeovers.request(peers, home, instance.id());
        database.change(reader -> {
            var now =
                    Instances.find(reader, instance.id())
                            .filter(found -> found.member() == home)
                            .orElseThrow(() ->
                                    new ApiException(
                                            500,
                                            Takeover.find(reader, instance.id())
                                                    .map(Takeover::error)
                                                    .filter(why -> !why.isEmpty())
                                                    .orElse("The move was cancelled")));
            return wish instanceof PlacementTarget.InGroup(var group)
                    ? Instances.changeMember(now, home, Map.of(Instance.CLUSTER_GROUP, group))
                    : Batch.empty();
        });
    }
}
