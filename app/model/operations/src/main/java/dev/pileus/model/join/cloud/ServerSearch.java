package dev.pileus.model.join.cloud;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.FoundServer;
import dev.pileus.cloud.plan.Survey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The network search for new servers that one wizard uses; it can be restarted with a new
/// passphrase. Thread-safe.
public final class ServerSearch implements AutoCloseable {
    /// The command that the user runs on each new server so that the search finds it.
    public static final String JOIN_COMMAND = "sudo pileus-engine cloud join";

    private final LookupSource source;
    private final CloudTarget target;
    private final InstantSource time;
    private final AtomicReference<@Nullable Lookup> lookup = new AtomicReference<>();
    private volatile boolean closed;

    public ServerSearch(LookupSource source, CloudTarget target, InstantSource time) {
        this.source = source;
        this.target = target;
        this.time = time;
    }

    /// Ends the running search, if any, and starts one with a new passphrase. Blocks.
    ///
    /// @param changed is called on any thread when the status may have changed
    public Status start(Runnable changed) {
        end();
        var started = source.start(changed);
        var status = Status.of(started);
        lookup.set(started);
        if (closed) {
            end();
        }
        return status;
    }

    /// Returns the present state; empty while no search has started.
    public Optional<Status> status() {
        return Optional.ofNullable(lookup.get()).map(Status::of);
    }

    /// Adds a server that multicast does not reach. Does not block.
    ///
    /// @return why the address was refused
    public Optional<Phrase> add(String address) {
        var running = lookup.get();
        if (running == null) {
            return Optional.of(Phrase.of("cloud.find.ended"));
        }
        try {
            running.add(address.strip());
            return Optional.empty();
        } catch (CloudException refused) {
            return Optional.of(NoticeTexts.of(refused));
        }
    }

    /// Inspects and checks servers. Blocks.
    public Survey survey(List<FoundServer> servers) {
        return Survey.take(servers, target.existing(), time);
    }

    /// Inspects and checks the servers that are connected now. Blocks.
    public Survey survey() {
        return survey(status().map(Status::connected).orElse(List.of()));
    }

    /// Ends the search and the connections to its servers. Blocks.
    @Override
    public void close() {
        closed = true;
        end();
    }

    private void end() {
        Optional.ofNullable(lookup.getAndSet(null)).ifPresent(Lookup::close);
    }

    /// A snapshot of the search for servers: passphrase, expiry, interfaces and the servers found;
    /// see [Lookup].
    public record Status(
            String passphrase,
            Instant expires,
            List<String> interfaces,
            Optional<Notice> ended,
            List<Lookup.Candidate> candidates) {
        public Status {
            interfaces = List.copyOf(interfaces);
            candidates = List.copyOf(candidates);
        }

        static Status of(Lookup lookup) {
            return new Status(
                    lookup.passphrase(),
                    lookup.expires(),
                    lookup.interfaces(),
                    lookup.ended(),
                    lookup.candidates());
        }

        /// Returns the servers that have proved that they know the passphrase.
        public List<FoundServer> connected() {
            return candidates.stream()
                    .flatMap(one ->
                            one.host().stream().map(host -> new FoundServer(one.address(), host)))
                    .toList();
        }

        /// Returns whether the passphrase still admits servers.
        public boolean isOpen(Instant now) {
            return ended.isEmpty() && now.isBefore(expires);
        }

        public Phrase validity(Instant now) {
            return isOpen(now)
                    ? Phrase.of("cloud.find.valid", Duration.between(now, expires))
                    : Phrase.of("cloud.find.expired");
        }

        public Phrase listening() {
            if (ended.isPresent()) {
                return Phrase.of("cloud.find.ended");
            }
            return interfaces.isEmpty()
                    ? Phrase.of("cloud.find.deaf")
                    : Phrase.of("cloud.find.listening", String.join(", ", interfaces));
        }

        /// Returns a caution that says why the search has ended; empty while it runs.
        public Optional<Remark> endRemark() {
            return ended.map(why ->
                    new Remark(
                            Tone.CAUTION,
                            NoticeTexts.of(why),
                            Phrase.of("cloud.find.ended.advice")));
        }

        @Override
        public String toString() {
            return "Status[" + candidates.size() + " servers]";
        }
    }
}
