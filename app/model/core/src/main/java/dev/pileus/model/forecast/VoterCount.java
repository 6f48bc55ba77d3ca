package dev.pileus.model.forecast;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.util.Collection;

/// The voters of a cluster by their reachability.
///
/// @param answering the voters that are known to answer
/// @param uncertain the voters that may or may not answer
/// @param all every voter, silent ones included
record VoterCount(int answering, int uncertain, int all) {

    /// Counts the voters as if some members were down.
    static VoterCount of(ClusterImage image, Collection<String> down) {
        var voters = image.voters();
        var left =
                voters.stream()
                        .filter(one -> !one.isSilent() && !down.contains(one.name()))
                        .toList();
        int answering = (int) left.stream().filter(MemberImage::answers).count();
        return new VoterCount(answering, left.size() - answering, voters.size());
    }

    /// Returns the count after a voter that is counted as down has given up its vote.
    VoterCount withOneVoteLess() {
        return new VoterCount(answering, uncertain, all - 1);
    }

    /// Returns the quorum that the answering voters give; unknown if the uncertain ones decide
    /// whether it holds.
    Quorum quorum() {
        var least = Quorum.counted(answering, all);
        return !least.holds() && Quorum.counted(answering + uncertain, all).holds()
                ? as(Quorum.State.UNKNOWN)
                : least;
    }

    Quorum as(Quorum.State state) {
        return new Quorum(state, answering, all, 0);
    }
}
