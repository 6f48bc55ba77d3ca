package dev.pileus.model.balance;

import dev.pileus.model.balance.moves.BalanceRequest;
import dev.pileus.model.balance.moves.BalanceRequest.Reason;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;

/// The moves that [Balancer] proposes, in the order in which they must run.
///
/// @param memory by member; omits those whose memory is unknown
/// @param headline what the moves achieve, or why there are none
/// @param detail how the instances move, and what stays unmended
public record BalanceProposal(
        List<Move> moves, Map<String, Memory> memory, Phrase headline, Phrase detail) {
    public BalanceProposal {
        moves = List.copyOf(moves);
        memory = Map.copyOf(memory);
    }

    /// One move.
    ///
    /// @param live false for an instance that restarts or is stopped
    /// @param bytes the memory that is known to go with the instance
    public record Move(
            InstanceKey instance,
            String from,
            String to,
            boolean live,
            long bytes,
            Reason reason) {}

    /// The bytes in use on a member before and after the moves, and its size.
    public record Memory(long before, long after, long total) {}

    public BalanceRequest request() {
        return new BalanceRequest(
                moves.stream()
                        .map(one ->
                                new BalanceRequest.Move(
                                        one.instance, one.from, one.to, one.live, one.reason))
                        .toList());
    }
}
