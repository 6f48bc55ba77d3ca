package dev.pileus.desktop.map;

import dev.pileus.model.balance.BalanceProposal;
import dev.pileus.model.balance.BalanceProposal.Memory;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.members.maintenance.MaintenanceProgress;
import dev.pileus.model.members.maintenance.MaintenanceProgress.Transit;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The proposed or running moves, as the cards of the map look them up.
final class DrawnMoves {
    static final DrawnMoves NONE = new DrawnMoves(List.of(), Map.of());

    private final Map<InstanceKey, Transit> moves = new LinkedHashMap<>();
    private final Map<String, Memory> memory;
    private final PastMap.Marks marks;

    private DrawnMoves(List<Transit> proposed, Map<String, Memory> memory) {
        this.memory = memory;
        proposed.forEach(move -> moves.put(move.instance(), move));
        var tags = new HashMap<String, Phrase>();
        proposed.stream()
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .distinct()
                .forEach(member ->
                        tags.put(
                                member,
                                PastMap.Marks.counts(from(member).size(), to(member).size())));
        marks = new PastMap.Marks(tags, moves.keySet());
    }

    static DrawnMoves of(BalanceProposal proposal) {
        var moves =
                proposal.moves().stream()
                        .map(move -> new Transit(move.instance(), move.from(), move.to()));
        return new DrawnMoves(moves.toList(), proposal.memory());
    }

    /// Returns these moves or, without any, the migrations of running evacuations and restores.
    DrawnMoves orRunning(ClusterImage image) {
        return isEmpty() ? new DrawnMoves(MaintenanceProgress.transits(image), Map.of()) : this;
    }

    boolean isEmpty() {
        return moves.isEmpty();
    }

    Optional<Transit> of(InstanceKey instance) {
        return Optional.ofNullable(moves.get(instance));
    }

    List<Transit> to(String member) {
        return moves.values().stream().filter(move -> move.to().equals(member)).toList();
    }

    /// Returns the running moves whose servers report how much they have copied.
    List<Transit> copying() {
        return moves.values().stream().filter(move -> !move.copied().isEmpty()).toList();
    }

    private List<Transit> from(String member) {
        return moves.values().stream().filter(move -> move.from().equals(member)).toList();
    }

    /// Returns the bytes by which the memory in use on a member would grow; negative if it shrinks.
    long gain(String member) {
        var known = memory.get(member);
        return known == null ? 0 : known.after() - known.before();
    }

    /// Returns the counts and rings that stand for the moves on cards without rows.
    PastMap.Marks marks() {
        return marks;
    }
}
