package dev.pileus.model.plan;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Server;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What becomes of a custom volume whose member is to be removed: servers remove no member that
/// holds any.
///
/// @param target the member that gets it; empty when it stays: something uses it, no other member
///   can take it, or the server copies no volumes between members (LXD 5.0)
public record VolumeMove(String pool, StorageVolume volume, Optional<String> target) {
    private static final String COPIES_BETWEEN_MEMBERS = "cluster_internal_custom_volume_copy";

    /// Whether the server copies volumes from one member to another.
    public static boolean isPossibleOn(Server server) {
        return server.has(COPIES_BETWEEN_MEMBERS);
    }

    /// Spreads the volumes of one member over the members with the fewest instances.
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
                                                taker(image, volume, volumes, moves)))));
        return List.copyOf(moves);
    }

    /// @param volumes of the same pool
    /// @param moves that are decided already
    private static Optional<String> taker(
            ClusterImage image,
            StorageVolume volume,
            List<StorageVolume> volumes,
            List<VolumeMove> moves) {
        var instances = image.instancesByMember();
        var holders = holders(volume, volumes);
        return image.members().stream()
                .filter(_ -> isPossibleOn(image.server()))
                .filter(_ -> volume.usedBy().isEmpty())
                .filter(_ -> !volume.type().equals(StorageVolume.BUCKET))
                .filter(one -> one.condition() == MemberStatus.ONLINE)
                .map(MemberImage::name)
                .filter(name -> !name.equals(volume.location()))
                .filter(name -> !holders.contains(name))
                .min(
                        Comparator.comparingLong((String name) -> given(name, moves))
                                .thenComparingInt(
                                        name -> instances.getOrDefault(name, List.of()).size()));
    }

    private static long given(String member, List<VolumeMove> moves) {
        return moves.stream().filter(move -> move.target().equals(Optional.of(member))).count();
    }

    /// Each member may hold another volume of the same name.
    private static Set<String> holders(StorageVolume wanted, List<StorageVolume> volumes) {
        return volumes.stream()
                .filter(volume -> volume.name().equals(wanted.name()))
                .filter(volume -> volume.project().equals(wanted.project()))
                .map(StorageVolume::location)
                .collect(Collectors.toSet());
    }

    /// As the stock clients write it.
    public String title() {
        return pool + "/" + volume.name();
    }
}
