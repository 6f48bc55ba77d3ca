package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Image;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ImageTexts;
import dev.pileus.model.forecast.VolumeMove;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a member stores besides its instances, and an evacuation does not move.
///
/// @param volumes the member's custom volumes and buckets
/// @param volumesKnown whether the volumes could be read
/// @param images the names of the images stored only on this member, as far as reported
/// @param imagesKnown whether the server reports which members store each image
public record MemberData(
        List<VolumeMove> volumes, boolean volumesKnown, List<String> images, boolean imagesKnown) {

    public MemberData {
        volumes = List.copyOf(volumes);
        images = List.copyOf(images);
    }

    static MemberData of(
            ClusterImage image, String member, Optional<Map<String, List<StorageVolume>>> volumes) {
        var definitions = image.definitions();
        var images =
                definitions.images().stream()
                        .filter(stored -> definitions.holders(stored).equals(List.of(member)))
                        .map(MemberData::name)
                        .distinct()
                        .toList();
        return new MemberData(
                volumes.map(pools -> VolumeMove.of(image, member, pools)).orElse(List.of()),
                volumes.isPresent(),
                images,
                definitions.tellsHolders());
    }

    private static String name(Image image) {
        var name = ImageTexts.name(image);
        return name.isEmpty() ? image.fingerprint() : name;
    }
}
