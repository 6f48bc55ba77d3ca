package dev.pileus.model.definitions.images;

import dev.pileus.api.Image;
import dev.pileus.model.cluster.ClusterDefinitions;
import java.util.Optional;
import java.util.stream.Stream;

/// The images of a cluster that a project can use.
public record LocalImages(ClusterDefinitions definitions, String project) {
    /// Returns the project that owns them: the default one if `features.images` is off.
    public String home() {
        return definitions.home(project, "features.images");
    }

    public Stream<Image> all() {
        var home = home();
        return definitions.images().stream().filter(one -> one.project().equals(home));
    }

    /// Returns the image with an alias or a complete fingerprint.
    public Optional<Image> named(String name) {
        return all().filter(one ->
                        one.fingerprint().equals(name) || aliases(one).anyMatch(name::equals))
                .findFirst();
    }

    /// Returns an image's first alias, or else its fingerprint.
    public static String nameOf(Image image) {
        return aliases(image).findFirst().orElse(image.fingerprint());
    }

    private static Stream<String> aliases(Image image) {
        return image.aliases().stream().map(Image.Alias::name);
    }
}
