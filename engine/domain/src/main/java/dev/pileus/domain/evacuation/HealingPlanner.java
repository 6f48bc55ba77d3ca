package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuatedInstances;
import dev.pileus.domain.evacuation.EvacuationPlanner.InstanceEvacuationMode;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.networks.ProjectNetworks;
import dev.pileus.domain.placement.Placement;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.domain.volumes.Volumes;
import dev.pileus.scriptlet.PlacementRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides which instances of an offline member can be healed, and which member takes each.
record HealingPlanner(Database database, PlacementService placement) {
    /// Returns why an instance must stay on its offline member, as the end of a sentence about it;
    /// empty if it can be healed.
    static Optional<String> obstacle(Reader reader, StoredInstance instance) {
        var shared = SharedPools.names(reader);
        if (instance.expandedDevices().values().stream()
                .anyMatch(device ->
                        "disk".equals(device.get("type"))
                                && !shared.contains(device.getOrDefault("pool", "")))) {
            return Optional.of("has a disk that only this member has");
        }
        if (!instance.whole()) {
            return Optional.of("was being created or deleted");
        }
        var mode = InstanceEvacuationMode.of(instance.setting(Instance.EVACUATE));
        if (mode.moves()
                || (mode == InstanceEvacuationMode.AUTO
                        && EvacuatedInstances.isMovable(
                                reader, instance, ProjectNetworks.names(reader)))) {
            return Optional.empty();
        }
        return Optional.of(
                mode == InstanceEvacuationMode.AUTO
                        ? "has a device that only this member has"
                        : "has cluster.evacuate=" + mode.word());
    }

    /// Returns the members that could take an instance, the preferred one first.
    List<PlacementCandidate> candidates(Reader reader, StoredInstance instance, Set<Long> online) {
        var room = new ArrayList<>(placement.candidates(reader, online));
        for (var takeover : Takeover.all(reader)) {
            if (takeover.stage() == Takeover.Stage.FENCING) {
                room.replaceAll(
                        member -> member.id() == takeover.target() ? member.withOneMore() : member);
            }
        }
        var eligible = Placement.eligible(room, EvacuatedInstances.need(reader, instance));
        var companions = companions(reader, instance);
        var together =
                eligible.stream().filter(member -> companions.contains(member.id())).toList();
        return together.isEmpty() ? eligible : together;
    }

    /// Returns the preferred targets for an instance whose custom volumes only one member can mount
    /// at a time: the member that holds each volume, and those that are taking over its other
    /// running users.
    private static Set<Long> companions(Reader reader, StoredInstance instance) {
        var members = new HashSet<Long>();
        for (var volume : Volumes.sharedOf(reader, instance)) {
            if (SharedPools.isExclusive(reader, volume.pool())) {
                members.add(volume.member());
                for (var other : Volumes.usersOn(reader, instance.member(), volume)) {
                    Takeover.find(reader, other.id())
                            .filter(_ -> other.wasUp())
                            .ifPresent(takeover -> members.add(takeover.target()));
                }
            }
        }
        return members;
    }

    /// Chooses the member that takes over an offline member's instance and records it in the
    /// takeover, or records why there is none.
    ///
    /// @return the target's ID; empty if there is none, or if the takeover has changed meanwhile
    Optional<Long> assign(Takeover takeover, StoredInstance instance) {
        var online = placement.online();
        var candidates = database.readLatest(reader -> candidates(reader, instance, online));
        try {
            if (candidates.isEmpty()) {
                throw new ApiException(500, "No other member can take it");
            }
            var target =
                    placement
                            .consult(
                                    instance.placementRequest(PlacementRequest.Reason.EVACUATION),
                                    candidates)
                            .orElseGet(candidates::getFirst)
                            .id();
            return database.decide(reader ->
                    takeover.isCurrent(reader)
                            ? new Decision<>(takeover.assign(instance, target), Optional.of(target))
                            : new Decision<>(Batch.empty(), Optional.<Long>empty()));
        } catch (ApiException e) {
            database.change(
                    reader -> takeover.isCurrent(reader) ? takeover.fail(e.text()) : Batch.empty());
            return Optional.empty();
        }
    }
}
