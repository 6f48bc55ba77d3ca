package dev.pileus.model.forecast;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The state of the replicated database, as the Raft view shows it.
///
/// @param leader empty unless the members agree on a leader that answers
/// @param successors the voters that each member would probably replace, by that member's name. A
///   voter counts if it is silent already, or if the quorum survives its failure
public record RaftOverview(
        Quorum quorum, Optional<String> leader, Map<String, List<String>> successors) {

    public static RaftOverview of(ClusterImage image) {
        var quorum = Quorum.of(image);
        var successors = new LinkedHashMap<String, List<String>>();
        for (var voter : image.members()) {
            boolean replaceable =
                    voter.isSilent() ? quorum.holds() : quorum.state() == Quorum.State.SAFE;
            if (voter.member().isVoter() && replaceable) {
                new VoterGuard(image, voter.name())
                        .successorWithoutHandover(true)
                        .ifPresent(next ->
                                successors
                                        .computeIfAbsent(next.name(), _ -> new ArrayList<>())
                                        .add(voter.name()));
            }
        }
        return new RaftOverview(
                quorum,
                image.leader()
                        .filter(leader ->
                                leader.answers() && Doubt.aboutMemberList(image).isEmpty())
                        .map(MemberImage::name),
                successors);
    }
}
