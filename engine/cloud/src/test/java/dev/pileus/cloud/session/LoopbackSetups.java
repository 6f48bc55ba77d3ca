package dev.pileus.cloud.session;

import static org.awaitility.Awaitility.await;

import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Lookup.Candidate;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.wire.ScriptedHost;
import dev.pileus.cloud.wire.TlsAcceptor;
import dev.pileus.testkit.FreePorts;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;

/// Agents and look-ups on 127.0.0.1, without multicast.
final class LoopbackSetups implements AutoCloseable {
    static final Passphrase OURS = Passphrase.parse("acorn zebra lemon tulip");
    static final Passphrase THEIRS = Passphrase.parse("acorn zebra lemon tuna");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    record Waiting(JoinAgent agent, HostAddress address, ScriptedHost host, List<Notice> heard) {
        List<String> keys() {
            return heard.stream().map(Notice::key).toList();
        }
    }

    static HostAddress freeAddress() {
        return new HostAddress("127.0.0.1", FreePorts.free());
    }

    static ClientIdentity newIdentity() {
        return new ClientCertificates(InstantSource.system(), new SecureRandom()).create("test");
    }

    Waiting agent(String name, Passphrase passphrase) {
        return agent(name, passphrase, freeAddress());
    }

    Waiting agent(String name, Passphrase passphrase, HostAddress address) {
        return agent(JoinAgent.Settings.of(passphrase, name), address, GuessBudget.ofJoiner());
    }

    Waiting agent(UnaryOperator<JoinAgent.Settings> change, GuessBudget budget) {
        return agent(change.apply(JoinAgent.Settings.of(OURS, "srv")), freeAddress(), budget);
    }

    private Waiting agent(JoinAgent.Settings settings, HostAddress address, GuessBudget budget) {
        var host = new ScriptedHost();
        var heard = new CopyOnWriteArrayList<Notice>();
        var local = settings.withMulticast(false).listeningOn(address.host(), address.port());
        return new Waiting(
                keep(JoinAgent.start(local, host, heard::add, budget)), address, host, heard);
    }

    /// Starts a server that speaks as a test says.
    HostAddress server(ClientIdentity identity, TlsAcceptor.Gate gate) {
        var address = freeAddress();
        keep(TlsAcceptor.bind(address.host(), address.port(), identity)).start(gate);
        return address;
    }

    LanLookup lookup(Passphrase passphrase, HostAddress... added) {
        return lookup(LanLookup.Settings.of(passphrase), GuessBudget.ofInitiator(), added);
    }

    LanLookup lookup(LanLookup.Settings settings, GuessBudget budget, HostAddress... added) {
        var lookup = keep(LanLookup.start(settings.withMulticast(false), () -> {}, budget));
        for (var address : added) {
            lookup.add(address.toString());
        }
        return lookup;
    }

    <T extends AutoCloseable> T keep(T resource) {
        opened.push(resource);
        return resource;
    }

    static CloudHost connected(Lookup lookup, String name) {
        return candidate(lookup, one -> one.name().equals(name) && one.host().isPresent())
                .host()
                .orElseThrow();
    }

    static Candidate withProblem(Lookup lookup, String key) {
        return candidate(lookup, one -> one.problem().map(Notice::key).equals(Optional.of(key)));
    }

    private static Candidate candidate(Lookup lookup, Predicate<Candidate> wanted) {
        return patiently().until(lookup::candidates, all -> all.stream().anyMatch(wanted)).stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(20));
    }

    @Override
    public void close() {
        for (var resource : opened) {
            try {
                resource.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
