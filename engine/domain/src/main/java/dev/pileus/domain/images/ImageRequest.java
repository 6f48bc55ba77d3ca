package dev.pileus.domain.images;

import dev.pileus.api.Image;
import dev.pileus.api.NewImage;
import dev.pileus.domain.Urls;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The settings that a client requests for an imported image.
///
/// @param fingerprint the expected fingerprint; empty to accept any
/// @param filename empty to derive it from the fingerprint
/// @param properties override those in the image's metadata
/// @param expiresAt [Image#NEVER] to use the date in the image's metadata
/// @param profiles the default profiles of instances created from the image
public record ImageRequest(
        String fingerprint,
        String filename,
        boolean isPublic,
        boolean autoUpdate,
        Map<String, String> properties,
        List<Image.Alias> aliases,
        Instant expiresAt,
        List<String> profiles) {
    public ImageRequest {
        Urls.requireShort(filename);
        properties = Map.copyOf(properties);
        aliases = List.copyOf(aliases);
        profiles = List.copyOf(profiles);
    }

    /// Returns the default settings: a private image without aliases, with the default profile.
    public static ImageRequest plain() {
        return plain(false);
    }

    static ImageRequest plain(boolean autoUpdate) {
        return new ImageRequest(
                "", "", false, autoUpdate, Map.of(), List.of(), Image.NEVER, List.of("default"));
    }

    /// Returns the settings given in a request body.
    static ImageRequest of(NewImage wanted) {
        return new ImageRequest(
                "",
                wanted.filename(),
                wanted.isPublic(),
                wanted.autoUpdate(),
                wanted.properties(),
                wanted.aliases(),
                wanted.expiresAt(),
                wanted.profiles().isEmpty() ? plain().profiles() : wanted.profiles());
    }

    /// Returns a copy that requires the fingerprint of the image that a remote server offers, and
    /// adds that server's image properties, which the requested ones override.
    ImageRequest offered(RemoteImages.Offer offer) {
        var merged = new HashMap<>(offer.properties());
        merged.putAll(properties);
        return new ImageRequest(
                offer.fingerprint(),
                filename,
                isPublic,
                autoUpdate,
                merged,
                aliases,
                expiresAt,
                profiles);
    }
}
