package dev.pileus.model.cluster;

import dev.pileus.api.Image;
import dev.pileus.model.text.Phrase;
import java.util.stream.Collectors;

/// Builds the display texts of instance images, shared by all views.
public final class ImageTexts {
    private ImageTexts() {}

    /// Returns the image's aliases, comma-separated, or its description if it has none.
    public static String name(Image image) {
        return image.aliases().isEmpty()
                ? image.properties().getOrDefault("description", "")
                : image.aliases().stream().map(Image.Alias::name).collect(Collectors.joining(", "));
    }

    /// Lists the members that store an image, or states that they are unknown. Incus and LXD,
    /// unlike the Pileus engine, report them only over their Unix socket.
    public static Phrase copies(Image image, ClusterImage cluster) {
        var holders = String.join(", ", cluster.definitions().holders(image));
        if (holders.isEmpty() && cluster.members().size() > 1) {
            return Phrase.of("views.copies.untold");
        }
        return isOnlyCopy(image, cluster)
                ? Phrase.of("views.copies.only", holders)
                : Phrase.verbatim(holders);
    }

    /// Returns whether exactly one member of a multi-member cluster stores the image.
    public static boolean isOnlyCopy(Image image, ClusterImage cluster) {
        return cluster.members().size() > 1 && cluster.definitions().holders(image).size() == 1;
    }

    public static Phrase type(Image image) {
        return Phrase.of(
                image.type().equals(Image.CONTAINER)
                        ? "status.type.container"
                        : "status.type.machine");
    }
}
