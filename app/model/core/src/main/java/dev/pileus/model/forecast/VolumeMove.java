package dev.pileus.model.forecast;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Server;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.MemberConfigs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The planned move of a custom volume off a member that is to be removed: servers refuse to remove
/// a member that has any.
///
/// @param target the destination member; empty if the volume is in use or is a bucket, no member is
///   eligible, or the server cannot copy volumes between members (LXD 5.0)
public record VolumeMove(String pool, StorageVolume volume, Optional<String> target) {
    /// Returns whether the server can copy volumes from one member to another.
    public static boolean isPossibleOn(Server server) {
        return Capabilities.of(server).storage().copiesVolumesBetweenMembers();
    }

    /// Spreads the volumes of one member evenly over the other online members, preferring those
    /// with the fewest instances.
    ///
    /// @param pools the volumes of all members, by the name of their pool
    public static List<VolumeMove> of(
            ClusterImage image, String member, Map<String, List<StorageVolume>> pools) {
        var moves = new ArrayList<VolumeMove>();
        pools.forEach((pool, volumes) ->
                volumes.stream()
                        .filter(volume -> volume.location().equals(member))
                        .forEach(volume ->
                                moves.add(
                                        new VolumeMove(
                                                pool,
                                                volume,
                                                chooseTarget(
                                                        image, pool, volume, volumes, moves)))));
        return List.copyOf(moves);
    }

    /// Chooses the destination member for a volume; empty if it cannot move.
    ///
    /// @param volumes all volumes of the same pool
    /// @param moves the moves planned so far
    private static Optional<String> chooseTarget(
            ClusterImage image,
            String pool,
            StorageVolume volume,
            List<StorageVolume> volumes,
            List<VolumeMove> moves) {
        var instances = image.instancesByMember();
        var holders = holders(volume, volumes);
        var pools = new Availability.Lookup(image);
        return image.members().stream()
                .filter(_ -> isPossibleOn(image.server()))
                .filter(_ -> !isUsed(image, pool, volume))
                .filter(_ -> !volume.type().equals(StorageVolume.BUCKET))
                .filter(one -> one.condition() == MemberStatus.ONLINE && one.answers())
                .map(MemberImage::name)
                .filter(name -> !name.equals(volume.location()))
                .filter(name -> !holders.contains(name))
                .filter(name -> pools.ofPool(name, pool) != Availability.State.UNAVAILABLE)
                .min(
                        Comparator.comparingLong((String name) -> given(name, moves))
                                .thenComparingInt(
                                        name -> instances.getOrDefault(name, List.of()).size()));
    }

    /// A listing names the daemon as a user by the settings of the member that answers, not by
    /// those of the member that has the volume.
    private static boolean isUsed(ClusterImage image, String pool, StorageVolume volume) {
        boolean known = MemberConfigs.of(image, volume.location()).isPresent();
        return MemberConfigs.keyNaming(image, pool, volume).isPresent()
                || volume.usedBy().stream().anyMatch(user -> !known || !user.equals("/1.0"));
    }

    private static long given(String member, List<VolumeMove> moves) {
        return moves.stream().filter(move -> move.target().equals(Optional.of(member))).count();
    }

    /// Returns the members that have a volume of the same name and project, since names are unique
    /// per member only.
    private static Set<String> holders(StorageVolume wanted, List<StorageVolume> volumes) {
        return volumes.stream()
                .filter(volume -> volume.name().equals(wanted.name()))
                .filter(volume -> volume.project().equals(wanted.project()))
                .map(StorageVolume::location)
                .collect(Collectors.toSet());
    }

    /// Returns `POOL/NAME`, as the stock clients write it.
    public String title() {
        return pool + "/" + volume.name();
    }
}
