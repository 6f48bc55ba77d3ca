package dev.pileus.domain.events;

import dev.pileus.api.ApiException;
import dev.pileus.api.Event;
import dev.pileus.api.Event.Lifecycle;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Delivers events to the listeners on this member. Safe for use by many threads.
public final class EventHub {
    private final ThisMember here;
    private final InstantSource time;
    private final List<EventListener> listeners = new CopyOnWriteArrayList<>();

    public EventHub(ThisMember here, InstantSource time) {
        this.here = here;
        this.time = time;
    }

    /// Publishes a lifecycle event with the current caller as its requestor.
    public void publish(LifecycleEvent event) {
        var context = new TreeMap<String, JsonNode>();
        event.context().forEach((key, value) -> context.put(key, Json.mapper().valueToTree(value)));
        var requestor = Caller.current().map(Caller::requestor).orElse(null);
        publish(Event.LIFECYCLE, event.project(), lifecycle(event, context, requestor));
    }

    private static Lifecycle lifecycle(
            LifecycleEvent event,
            Map<String, JsonNode> context,
            Lifecycle.@Nullable Requestor requestor) {
        return new Lifecycle(
                event.action(), event.source(), context, requestor, "", event.project());
    }

    /// Publishes the current state of an operation.
    public void publish(Operation operation, String project) {
        publish(Event.OPERATION, project, operation);
    }

    /// Publishes a log message.
    public void publish(LogLine line) {
        publish(Event.LOGGING, "", line);
    }

    /// Delivers an event received from another member to the local listeners.
    public void relay(Event event) {
        listeners.forEach(listener -> listener.receive(event, false));
    }

    /// Registers a listener until the returned subscription is closed.
    public ChangeSubscription subscribe(EventListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void publish(String type, String project, Object metadata) {
        if (listeners.isEmpty()) {
            return;
        }
        var event =
                new Event(
                        type,
                        time.instant(),
                        here.isClustered() ? here.name() : "",
                        project,
                        Json.mapper().valueToTree(metadata));
        listeners.forEach(listener -> listener.receive(event, true));
    }

    /// The metadata of a `logging` event.
    ///
    /// @param level `debug`, `info`, `warning` or `error`
    public record LogLine(String level, String message, Map<String, String> context) {
        public LogLine {
            context = Map.copyOf(context);
        }
    }

    /// A subscriber's event filter.
    ///
    /// @param projects empty for all projects
    /// @param server whether to include events outside any project, such as those of members and
    ///   tokens
    public record EventInterest(Set<String> types, Set<String> projects, boolean server) {
        private static final List<String> TYPES =
                List.of(Event.OPERATION, Event.LOGGING, Event.LIFECYCLE, "network-acl");

        public EventInterest {
            types = Set.copyOf(types);
            projects = Set.copyOf(projects);
        }

        /// Parses the query parameter `type`.
        ///
        /// @param types separated by commas; empty for all types that the caller may see
        /// @throws ApiException 400 for an unknown type, 403 if a restricted caller asks for
        ///   `logging`
        public static Set<String> types(String types, boolean unrestricted) {
            if (types.isEmpty()) {
                return unrestricted ? Set.copyOf(TYPES) : Set.of(Event.OPERATION, Event.LIFECYCLE);
            }
            var wanted = new LinkedHashSet<String>();
            for (var type : types.split(",", -1)) {
                if (!TYPES.contains(type)) {
                    throw new ApiException(400, "\"" + type + "\" isn't a supported event type");
                }
                wanted.add(type);
            }
            if (!unrestricted && wanted.contains(Event.LOGGING)) {
                throw new ApiException(403, "not authorized");
            }
            return wanted;
        }

        public boolean covers(Event event) {
            return types.contains(event.type())
                    && (event.project().isEmpty()
                            ? server
                            : projects.isEmpty() || projects.contains(event.project()));
        }
    }

    /// Receives events on the publishing thread, and must not block.
    @FunctionalInterface
    public interface EventListener {
        /// Handles one event.
        ///
        /// @param local false if it was relayed from another member
        void receive(Event event, boolean local);
    }
}
