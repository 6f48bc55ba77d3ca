package dev.pileus.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// An image from which instances are created (contract 17).
///
/// @param fingerprint SHA-256 of the file, in hexadecimal; of a split image, of the metadata file
///   followed by the root file system
/// @param size of its files in bytes
/// @param filename the file name given at import
/// @param expiresAt [#NEVER] when it does not expire
/// @param profiles applied to new instances whose request names no profiles
public record Image(
        String fingerprint,
        long size,
        String filename,
        String architecture,
        String type,
        @JsonProperty("public") boolean isPublic,
        boolean autoUpdate,
        boolean cached,
        Map<String, String> properties,
        List<Alias> aliases,
        List<String> profiles,
        Instant createdAt,
        Instant uploadedAt,
        Instant lastUsedAt,
        Instant expiresAt,
        String project) {
    /// The API's value for an unset timestamp: Go's zero time.
    public static final Instant NEVER = Instant.parse("0001-01-01T00:00:00Z");

    public static final String CONTAINER = "container";

    public Image {
        fingerprint = Absent.text(fingerprint);
        filename = Absent.text(filename);
        architecture = Absent.text(architecture);
        type = Absent.text(type);
        properties = Absent.map(properties);
        aliases = Absent.list(aliases);
        profiles = Absent.list(profiles);
        createdAt = createdAt == null ? NEVER : createdAt;
        uploadedAt = uploadedAt == null ? NEVER : uploadedAt;
        lastUsedAt = lastUsedAt == null ? NEVER : lastUsedAt;
        expiresAt = expiresAt == null ? NEVER : expiresAt;
        project = Absent.text(project);
    }

    /// An alias as embedded in its image.
    public record Alias(String name, String description) {
        public Alias {
            name = Absent.text(name);
            description = Absent.text(description);
        }
    }

    /// Returns a copy with the given project, for servers that omit it: LXD 5.0 lists the images of
    /// one project only.
    public Image in(String itsProject) {
        return new Image(
                fingerprint,
                size,
                filename,
                architecture,
                type,
                isPublic,
                autoUpdate,
                cached,
                properties,
                aliases,
                profiles,
                createdAt,
                uploadedAt,
                lastUsedAt,
                expiresAt,
                itsProject);
    }

    /// Returns the writable fields of the image, as the body of a `PUT`.
    public ImageUpdate writable() {
        return new ImageUpdate(autoUpdate, properties, isPublic, expiresAt, profiles);
    }

    /// Body of `PUT /1.0/images/FINGERPRINT`.
    public record ImageUpdate(
            boolean autoUpdate,
            Map<String, String> properties,
            @JsonProperty("public") boolean isPublic,
            Instant expiresAt,
            List<String> profiles) {
        public ImageUpdate {
            properties = Absent.map(properties);
            expiresAt = expiresAt == null ? Image.NEVER : expiresAt;
            profiles = Absent.list(profiles);
        }
    }
}
