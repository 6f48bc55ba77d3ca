package dev.pileus.model.connections;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Reports the work done through one connection for which the server sends no lifecycle event, such
/// as a reboot, a repair or a failed plan. Thread-safe.
public final class WorkEvents {
    private final List<Consumer<WorkEvent>> subscribers = new CopyOnWriteArrayList<>();

    /// One thing that the console has done.
    ///
    /// @param action a stable name for searches and exports, such as `plan-failed`
    /// @param member empty unless it concerns a single member
    /// @param error the words of a server or a host, which may quote a secret; may be empty
    /// @param at present if other consoles can observe the same event, which it then identifies
    public record WorkEvent(
            String action,
            Tone tone,
            String member,
            Phrase title,
            Phrase detail,
            Phrase error,
            Optional<Instant> at) {
        public static WorkEvent of(String action, Tone tone, Phrase title) {
            return new WorkEvent(
                    action,
                    tone,
                    "",
                    title,
                    Phrase.verbatim(""),
                    Phrase.verbatim(""),
                    Optional.empty());
        }

        public WorkEvent about(List<String> members) {
            return new WorkEvent(
                    action,
                    tone,
                    members.size() == 1 ? members.getFirst() : "",
                    title,
                    detail,
                    error,
                    at);
        }

        public WorkEvent withDetail(Phrase other) {
            return new WorkEvent(action, tone, member, title, other, error, at);
        }

        public WorkEvent withError(Phrase other) {
            return new WorkEvent(action, tone, member, title, detail, other, at);
        }

        public WorkEvent withTime(Instant other) {
            return new WorkEvent(action, tone, member, title, detail, error, Optional.of(other));
        }
    }

    /// Delivers the events of the rest of the connection's life, on the thread that does the work.
    public void subscribe(Consumer<WorkEvent> subscriber) {
        subscribers.add(subscriber);
    }

    /// Blocks until all subscribers have the event.
    public void publish(WorkEvent event) {
        subscribers.forEach(subscriber -> subscriber.accept(event));
    }
}
