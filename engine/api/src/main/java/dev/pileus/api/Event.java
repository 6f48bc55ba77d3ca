package dev.pileus.api;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// One frame of `/1.0/events` (contract 6).
///
/// @param type `lifecycle`, `operation`, `logging` or a server-specific type
/// @param location member where it happened; empty on a standalone server
/// @param project may be empty for server-wide work
public record Event(
        String type,
        Instant timestamp,
        String location,
        String project,
        @Nullable JsonNode metadata) {
    public static final String LIFECYCLE = "lifecycle";
    public static final String OPERATION = "operation";
    public static final String LOGGING = "logging";

    public Event {
        type = Absent.text(type);
        timestamp = timestamp == null ? Instant.EPOCH : timestamp;
        location = Absent.text(location);
        project = Absent.text(project);
    }

    /// Returns the parsed metadata of a `lifecycle` event; empty for other types or malformed
    /// metadata.
    public Optional<Lifecycle> lifecycle() {
        return type.equals(LIFECYCLE) ? detail(Lifecycle.class) : Optional.empty();
    }

    /// Returns the operation that an `operation` event reports; empty for other types or malformed
    /// metadata.
    public Optional<Operation> operation() {
        return type.equals(OPERATION) ? detail(Operation.class) : Optional.empty();
    }

    private <T> Optional<T> detail(Class<T> shape) {
        if (metadata == null || !metadata.isObject()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.mapper().treeToValue(metadata, shape));
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }

    /// The metadata of a lifecycle event: the action, the affected object and the requestor.
    ///
    /// @param action e.g. `cluster-member-evacuated`, `instance-migrated`
    /// @param source URL of the object
    public record Lifecycle(
            String action,
            String source,
            Map<String, JsonNode> context,
            @Nullable Requestor requestor,
            String name,
            String project) {
        public Lifecycle {
            action = Absent.text(action);
            source = Absent.text(source);
            context = Absent.map(context);
            name = Absent.text(name);
            project = Absent.text(project);
        }

        /// The client whose request caused the event.
        ///
        /// @param protocol `unix`, `tls`, `oidc` or `cluster`
        public record Requestor(String username, String protocol, String address) {
            public Requestor {
                username = Absent.text(username);
                protocol = Absent.text(protocol);
                address = Absent.text(address);
            }
        }
    }
}
