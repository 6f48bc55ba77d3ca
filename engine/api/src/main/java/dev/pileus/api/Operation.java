package dev.pileus.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Background work of a server (contract 5).
///
/// @param operationClass `task`, `websocket` or `token`
/// @param resources kind to URLs, e.g. `instances` to `/1.0/instances/i1`; empty when the server
///   sends `null`
/// @param metadata results and progress; keys that end in `_progress` hold human-readable text
/// @param err why it failed, empty otherwise
/// @param location member that does the work; `none` on a standalone server
public record Operation(
        String id,
        @JsonProperty("class") String operationClass,
        String description,
        Instant createdAt,
        Instant updatedAt,
        String status,
        int statusCode,
        Map<String, List<String>> resources,
        Map<String, JsonNode> metadata,
        boolean mayCancel,
        String err,
        String location) {
    public static final String CLASS_TOKEN = "token";

    private static final Pattern PERCENT = Pattern.compile("(\\d{1,3})%");

    private static final String PROGRESS = "_progress";

    /// The stages that can share one operation, in the order in which servers run them.
    private static final List<String> STAGES =
            List.of(
                    "download",
                    "create_image_from_file",
                    "create_image_from_container_pack",
                    "copy_image",
                    "create_instance_from_image_unpack",
                    "fs",
                    "block",
                    "container",
                    "live_migrate_instance");

    public Operation {
        id = Absent.text(id);
        operationClass = Absent.text(operationClass);
        description = Absent.text(description);
        createdAt = createdAt == null ? Instant.EPOCH : createdAt;
        updatedAt = updatedAt == null ? createdAt : updatedAt;
        status = Absent.text(status);
        resources = Absent.map(resources);
        metadata = Absent.map(metadata);
        err = Absent.text(err);
        location = Absent.text(location);
    }

    /// Returns whether the operation has succeeded, failed or been cancelled.
    public boolean isFinished() {
        return statusCode >= StatusCode.SUCCESS;
    }

    /// Returns whether the operation has failed or been cancelled.
    public boolean hasFailed() {
        return statusCode >= StatusCode.FAILURE;
    }

    /// Returns a string value of the metadata; empty if the key is missing or has another type.
    public String text(String key) {
        var value = metadata.get(key);
        return value == null || !value.isString() ? "" : value.stringValue();
    }

    /// Returns the URLs of the entities that the operation works on. LXD 6.8 and newer list them in
    /// the metadata instead of the resources; for a renamed entity, the old URL comes first.
    public List<String> entityUrls() {
        return Stream.concat(
                        resources.values().stream().flatMap(List::stream),
                        Stream.of(text("original_entity_url"), text("entity_url")))
                .filter(url -> url != null && !url.isEmpty())
                .distinct()
                .toList();
    }

    /// Returns the human-readable progress of the latest stage, from a metadata key that ends in
    /// `_progress` (`evacuation_progress`, `fs_progress`, …); empty if there is none.
    public String progress() {
        return text(stage() + PROGRESS);
    }

    /// Returns the latest stage that has a text. Incus 7 and our engine keep the texts of finished
    /// stages. Keys are sorted by name, so their order does not tell which is current.
    private String stage() {
        return metadata.keySet().stream()
                .filter(key -> key.endsWith(PROGRESS) && !text(key).isEmpty())
                .map(key -> key.substring(0, key.length() - PROGRESS.length()))
                .max(Comparator.comparingInt(STAGES::indexOf))
                .orElse("");
    }

    /// Returns the completed fraction, from 0 to 1. Servers report it under the key `progress`,
    /// with numbers as strings (`{"percent":"42","speed":"34655812"}`), or in progress texts such
    /// as `rootfs: 42% (34.66MB/s)`.
    public OptionalDouble share() {
        var text = PERCENT.matcher(progress());
        var percent = progressNumber("percent");
        if (percent.isEmpty() && text.find()) {
            percent = OptionalLong.of(Long.parseLong(text.group(1)));
        }
        return percent.stream().mapToDouble(done -> Math.clamp(done / 100.0, 0, 1)).findFirst();
    }

    /// Returns the speed of a transfer, if the server reports it.
    public OptionalLong bytesPerSecond() {
        return progressNumber("speed");
    }

    /// Returns a number of the key `progress`, unless it describes a stage that has ended.
    private OptionalLong progressNumber(String key) {
        var progress = metadata.get("progress");
        if (progress == null) {
            return OptionalLong.empty();
        }
        var described = progress.path("stage").asString("");
        if (metadata.containsKey(described + PROGRESS) && !described.equals(stage())) {
            return OptionalLong.empty();
        }
        var text = progress.path(key).asString("");
        return text.matches("\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(text))
                : OptionalLong.empty();
    }
}
