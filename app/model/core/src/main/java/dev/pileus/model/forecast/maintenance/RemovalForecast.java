package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Quorum;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The predicted course of removing a member from its cluster, computed from one cluster image.
///
/// @param answers false for a silent member, in any status: it can only be removed by force, which
///   drops the records of everything on it
/// @param evacuation the evacuation that precedes the removal; empty if the member has no
///   instances, is silent or is in maintenance
/// @param staying instances that would remain on the member; servers refuse to remove a member that
///   has any
/// @param lost the instances of a silent member, which are lost with it
/// @param rescuable those of the lost instances that are on shared storage, and can be moved first
/// @param isContact whether the console is connected to this member
/// @param dependencies what a server would refuse only halfway; empty if there are obstacles
public record RemovalForecast(
        String member,
        boolean answers,
        Optional<EvacuationForecast> evacuation,
        List<InstanceKey> staying,
        List<InstanceKey> lost,
        List<InstanceKey> rescuable,
        MemberData data,
        boolean isContact,
        Votes votes,
        List<Obstacle> obstacles,
        List<RemovalObstacle> dependencies) {

    public RemovalForecast {
        staying = List.copyOf(staying);
        lost = List.copyOf(lost);
        rescuable = List.copyOf(rescuable);
        obstacles = List.copyOf(obstacles);
        dependencies = List.copyOf(dependencies);
    }

    /// What the removal does to the database.
    ///
    /// @param before the current quorum
    /// @param after the quorum once the cluster has rebalanced its database roles
    /// @param successor the member that is likeliest to be promoted in its place; empty if it is
    ///   not a voter or no member is eligible
    /// @param crowded the failure domain to which the successor would give a majority of the votes
    public record Votes(
            Quorum before, Quorum after, Optional<String> successor, Optional<String> crowded) {}

    /// Predicts the removal of a member.
    ///
    /// @param volumes the custom volumes and buckets of all members, by pool name; empty if they
    ///   could not be read
    /// @param remote name of this cluster in the stock client, empty when it has none
    public static RemovalForecast of(
            ClusterImage image,
            String member,
            Optional<Map<String, List<StorageVolume>>> volumes,
            String remote) {
        return new RemovalForecaster(image, member).forecast(volumes, remote);
    }

    public boolean isBlocked() {
        return !obstacles.isEmpty() || !dependencies.isEmpty();
    }
}
