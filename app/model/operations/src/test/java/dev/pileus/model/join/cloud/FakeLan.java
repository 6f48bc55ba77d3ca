package dev.pileus.model.join.cloud;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.FoundServer;
import dev.pileus.cloud.plan.Survey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Servers in memory, and the search that finds them. Opens no socket.
public final class FakeLan implements LookupSource {
    /// Every change of a server, such as `srv-a claimDisk /dev/sdb`.
    public final List<String> calls = new CopyOnWriteArrayList<>();

    private final InstantSource time;
    private final List<Lookup.Candidate> candidates = new CopyOnWriteArrayList<>();
    private final List<Search> searches = new CopyOnWriteArrayList<>();
    private final List<String> added = new CopyOnWriteArrayList<>();
    private volatile Consumer<String> beforeCall = _ -> {};
    private volatile Optional<DaemonSetup> realDaemon = Optional.empty();

    public FakeLan(InstantSource time) {
        this.time = time;
    }

    @Override
    public Lookup start(Runnable changed) {
        var search =
                new Search(
                        changed,
                        searches.isEmpty()
                                ? "maple otter violet anchor"
                                : "cedar heron amber rocket");
        searches.add(search);
        return search;
    }

    /// Lets a server with a system disk and two free ones answer.
    public FakeServer join(String name) {
        return join(name, _ -> {});
    }

    public FakeServer join(String name, Consumer<FakeServer> prepare) {
        var server = new FakeServer(this, name, "192.0.2." + (11 + candidates.size()));
        prepare.accept(server);
        list(
                new Lookup.Candidate(
                        name, server.address, "1", Optional.of(server), Optional.empty()));
        return server;
    }

    /// Lists a server that has not proved the passphrase.
    public void refuse(String name, Notice reason) {
        list(
                new Lookup.Candidate(
                        name,
                        "192.0.2." + (11 + candidates.size()),
                        "1",
                        Optional.empty(),
                        Optional.of(reason)));
    }

    public void end(Notice reason) {
        searches.getLast().ended = Optional.of(reason);
        searches.getLast().changed.run();
    }

    /// Runs a hook before each change, which may block or throw.
    public void beforeCall(Consumer<String> hook) {
        beforeCall = hook;
    }

    /// Lets a real daemon stand for the cluster that is built: it is described, and told to trust.
    public void standFor(DaemonSetup daemon) {
        realDaemon = Optional.of(daemon);
    }

    public List<Lookup.Candidate> candidates() {
        return List.copyOf(candidates);
    }

    /// Returns the addresses that were added by hand.
    public List<String> added() {
        return List.copyOf(added);
    }

    public long openSearches() {
        return searches.stream().filter(search -> !search.closed).count();
    }

    /// Returns the checks of all servers that have joined.
    public Survey survey() {
        var found =
                candidates.stream()
                        .flatMap(one ->
                                one.host().stream()
                                        .map(host -> new FoundServer(one.address(), host)));
        return Survey.take(found.toList(), Optional.empty(), time);
    }

    InstantSource time() {
        return time;
    }

    Optional<DaemonSetup> realDaemon() {
        return realDaemon;
    }

    void call(String call) {
        beforeCall.accept(call);
        calls.add(call);
    }

    private void list(Lookup.Candidate candidate) {
        candidates.add(candidate);
        searches.forEach(search -> search.changed.run());
    }

    private final class Search implements Lookup {
        private final Runnable changed;
        private final String passphrase;
        private final Instant expires = time.instant().plus(Duration.ofMinutes(53));
        private volatile Optional<Notice> ended = Optional.empty();
        private volatile boolean closed;

        Search(Runnable changed, String passphrase) {
            this.changed = changed;
            this.passphrase = passphrase;
        }

        @Override
        public String passphrase() {
            return passphrase;
        }

        @Override
        public Instant expires() {
            return expires;
        }

        @Override
        public List<String> interfaces() {
            return List.of("eth0 (192.0.2.0/24)");
        }

        @Override
        public Optional<Notice> ended() {
            return ended;
        }

        @Override
        public List<Candidate> candidates() {
            return FakeLan.this.candidates();
        }

        @Override
        public void add(String address) {
            if (address.contains(" ")) {
                throw CloudException.of("session.address.invalid", address);
            }
            added.add(address);
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
