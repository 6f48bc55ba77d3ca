package dev.pileus.model.change;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a job that places instances relies on: which of its members are in maintenance, where the
/// replicas of its services are, and that nothing was moved to a member that it empties. A
/// conflicting job that has begun and ended since the plan was computed leaves no record, and shows
/// only as a change of these.
///
/// @param basis the state from which the plan was computed
record Premises(WorkClaim claim, ClusterImage basis) {

    /// Returns why the plan is out of date; blocks. What cannot be read counts as unchanged, so
    /// that a degraded cluster can still be evacuated.
    Optional<Remark> refusal(ServerApi server) {
        if (!claim.kind().placesInstances()) {
            return Optional.empty();
        }
        return changedMember(server)
                .or(() -> movedReplica(server))
                .or(() -> arrival(server))
                .map(change -> new Remark(Tone.DANGER, change, Phrase.of("work.overtaken")));
    }

    private Optional<Phrase> changedMember(ServerApi server) {
        var involved = basis.memberNames().stream().filter(claim::involves).toList();
        if (involved.isEmpty()) {
            return Optional.empty();
        }
        return Reads.attempt(() -> server.members().list())
                .flatMap(members -> changedMember(involved, members));
    }

    private Optional<Phrase> changedMember(List<String> involved, List<ClusterMember> members) {
        var now =
                members.stream()
                        .collect(
                                Collectors.toMap(
                                        ClusterMember::serverName, ClusterMember::condition));
        for (var name : involved) {
            var status = now.get(name);
            if (status == null) {
                return Optional.of(Phrase.of("work.overtaken.removed", name));
            }
            if (status.inMaintenance() != basis.isInMaintenance(name)) {
                var key =
                        status.inMaintenance()
                                ? "work.overtaken.evacuated"
                                : "work.overtaken.restored";
                return Optional.of(Phrase.of(key, name));
            }
        }
        return Optional.empty();
    }

    private Optional<Phrase> movedReplica(ServerApi server) {
        var replicas =
                ApartRules.of(basis).replicas().entrySet().stream()
                        .filter(rule -> claim.services().contains(rule.getKey().title()))
                        .flatMap(rule -> rule.getValue().stream())
                        .filter(replica -> answers(replica.location()))
                        .toList();
        return firstMoved(Reads.each(replicas, replica -> reread(replica, server)).stream());
    }

    private static Stream<Instance> reread(Instance replica, ServerApi server) {
        var key = InstanceKey.of(replica);
        return Reads.attempt(() -> server.instances().get(key.project(), key.name()).value())
                .stream();
    }

    /// A new instance is no reason to refuse, since a busy cluster may get one at any time.
    private Optional<Phrase> arrival(ServerApi server) {
        var emptied = claim.members().stream().filter(this::answers).toList();
        if (!claim.kind().emptiesMembers() || emptied.isEmpty()) {
            return Optional.empty();
        }
        var listed = Reads.attempt(() -> server.instances().list()).orElse(List.of());
        return firstMoved(listed.stream().filter(now -> emptied.contains(now.location())));
    }

    private boolean answers(String member) {
        return basis.member(member).filter(MemberImage::answers).isPresent();
    }

    private Optional<Phrase> firstMoved(Stream<Instance> current) {
        return current.filter(this::hasMoved)
                .findFirst()
                .map(now ->
                        Phrase.of(
                                "work.overtaken.moved",
                                InstanceKey.of(now).title(),
                                now.location()));
    }

    private boolean hasMoved(Instance now) {
        return basis.instance(InstanceKey.of(now))
                .filter(before -> !before.location().equals(now.location()))
                .isPresent();
    }
}
