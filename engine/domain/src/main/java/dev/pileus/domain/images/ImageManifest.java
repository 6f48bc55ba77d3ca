package dev.pileus.domain.images;

import java.time.Instant;
import java.util.Map;

/// The contents of an image's `metadata.yaml`.
///
/// @param architecture as the API names it
/// @param expiresAt [dev.pileus.api.Image#NEVER] if not specified
public record ImageManifest(
        String architecture, Instant createdAt, Instant expiresAt, Map<String, String> properties) {
    public ImageManifest {
        properties = Map.copyOf(properties);
    }
}
