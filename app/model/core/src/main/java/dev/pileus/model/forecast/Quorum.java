package dev.pileus.model.forecast;

import dev.pileus.model.cluster.ClusterImage;
import java.util.Optional;

/// The quorum of the replicated database: whether it works, and how many failures it tolerates.
///
/// @param online the number of voters that are known to answer
/// @param voters the number of all voters
/// @param survives how many more voters may fail if none is replaced
public record Quorum(State state, int online, int voters, int survives) {
    private static final String MAX_VOTERS = "cluster.max_voters";
    private static final int DEFAULT_MAX_VOTERS = 3;

    /// Classifies a quorum by the number of failures that it tolerates.
    public enum State {
        /// The database survives the failure of at least one more voter.
        SAFE,
        /// The database works, but the next failure of a voter loses the quorum.
        NONE_TO_SPARE,
        /// The quorum is lost, so nothing can be changed.
        LOST,
        /// The quorum cannot be determined; [Doubt#aboutQuorum] says why.
        UNKNOWN,
        /// The server is not clustered, so there is no quorum.
        STANDALONE
    }

    /// Returns the current quorum of a cluster.
    public static Quorum of(ClusterImage image) {
        return QuorumReader.now(image);
    }

    /// Predicts the quorum after the cluster has rebalanced its database roles.
    ///
    /// @param answering the number of members that are online then
    public static Quorum balanced(ClusterImage image, int answering) {
        int most = maxVoters(image);
        int voters = Math.clamp(answering, 1, most);
        int odd = voters % 2 == 0 ? voters - 1 : voters;
        return counted(odd, odd);
    }

    /// Returns `cluster.max_voters`, or its default of 3.
    public static int maxVoters(ClusterImage image) {
        try {
            return Math.max(
                    1, Integer.parseInt(image.server().config().getOrDefault(MAX_VOTERS, "")));
        } catch (NumberFormatException notSet) {
            return DEFAULT_MAX_VOTERS;
        }
    }

    /// Returns the number of voters that a quorum needs.
    public int majority() {
        return voters / 2 + 1;
    }

    /// Returns whether the database is known to have a quorum.
    public boolean holds() {
        return state == State.SAFE || state == State.NONE_TO_SPARE;
    }

    /// Returns how many more voters must come online to regain the quorum.
    public int missing() {
        return Math.max(0, voters / 2 + 1 - online);
    }

    /// Returns the quorum for the given numbers of online and total voters.
    public static Quorum counted(int online, int voters) {
        int spare = online - (voters / 2 + 1);
        var state = spare > 0 ? State.SAFE : spare == 0 ? State.NONE_TO_SPARE : State.LOST;
        return new Quorum(state, online, voters, Math.max(0, spare));
    }

    /// The number of instances, running or not, on a member before and after a plan runs.
    public record MemberCount(String member, int before, int after) {
        public int change() {
            return after - before;
        }
    }

    /// The predicted effect of an evacuation on the database quorum.
    ///
    /// @param afterwards the quorum once the member is evacuated; unchanged on servers whose
    ///   evacuation keeps the database roles
    /// @param ifDown the quorum if the member then goes down, before another member is promoted
    /// @param promoted the stand-by or spare that then becomes a voter; empty if none is available
    ///   or needed
    public record QuorumForecast(
            Quorum now,
            Quorum afterwards,
            Quorum ifDown,
            Optional<String> promoted,
            Leadership leadership) {
        /// Where the database's leader is, and whether it moves.
        public enum Leadership {
            /// The leader is another member, and does not change.
            ELSEWHERE,
            /// The evacuated member is the leader, and hands the leadership over before the
            /// evacuation.
            MOVES_FIRST,
            /// The evacuated member is the leader, and stays so until its daemon stops.
            STAYS_HERE,
            UNKNOWN
        }
    }
}
