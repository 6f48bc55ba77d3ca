package dev.pileus.model.cluster.figures;

import dev.pileus.api.HostHardware;
import dev.pileus.api.Server.ServerEnvironment;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Reads;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;

/// Reads and caches the software and hardware details of the members that are being displayed. They
/// are not part of the live `ClusterImage`, since each member takes two requests that the cluster
/// forwards to it. Thread-safe.
public final class MemberHosts {
    /// How long a member's software version is cached before it is read again, since no event
    /// reports an upgrade.
    private static final Duration VALID = Duration.ofSeconds(30);

    private static final Duration PATIENCE = Duration.ofSeconds(8);
    private static final int AT_ONCE = 4;

    private final Source source;
    private final InstantSource time;
    private final Map<String, Entry> entries = new HashMap<>();

    /// Reads the software and hardware details of one member. Both methods block, and may throw
    /// [ClientException].
    interface Source {
        ServerEnvironment software(String member);

        HostHardware hardware(String member);
    }

    /// The cached details of one member's host, with the time at which they were read.
    ///
    /// @param host empty if the member did not answer
    private record Entry(String member, Optional<MemberHost> host, Instant readAt) {}

    MemberHosts(Source source, InstantSource time) {
        this.source = source;
        this.time = time;
    }

    public static MemberHosts of(ServerApi api, InstantSource time) {
        var server =
                api.within(new Timeouts(Timeouts.DEFAULT.connect(), PATIENCE, PATIENCE)).server();
        return new MemberHosts(
                new Source() {
                    @Override
                    public ServerEnvironment software(String member) {
                        return server.get(member).value().environment();
                    }

                    @Override
                    public HostHardware hardware(String member) {
                        return server.hardware(member);
                    }
                },
                time);
    }

    /// Reads the host details of the wanted members whose cache entry is missing or outdated;
    /// blocks. Drops the entries of members that do not answer or were removed, since they may come
    /// back changed.
    ///
    /// @return all hosts that are known, by member name
    public synchronized Map<String, MemberHost> read(
            ClusterImage image, Collection<String> wanted) {
        entries.keySet().removeIf(name -> !mayAnswer(image, name));
        var outdated = time.instant().minus(VALID);
        wanted.stream()
                .filter(name -> mayAnswer(image, name))
                .map(name ->
                        entries.getOrDefault(name, new Entry(name, Optional.empty(), Instant.MIN)))
                .filter(entry -> entry.readAt().isBefore(outdated))
                .toList()
                .stream()
                .gather(
                        Gatherers.mapConcurrent(
                                AT_ONCE, entry -> renewed(entry, image.cluster().enabled())))
                .forEach(entry -> entries.put(entry.member(), entry));
        var hosts = new HashMap<String, MemberHost>();
        entries.forEach((name, entry) -> entry.host().ifPresent(host -> hosts.put(name, host)));
        return Map.copyOf(hosts);
    }

    private static boolean mayAnswer(ClusterImage image, String member) {
        return image.member(member).filter(found -> !found.isSilent()).isPresent();
    }

    /// Reads a member's software details again. Keeps the known hardware unless the daemon's PID
    /// has changed, since a server scans all its devices to report it.
    private Entry renewed(Entry old, boolean clustered) {
        var target = clustered ? old.member() : "";
        var host =
                Reads.attempt(() -> source.software(target))
                        .filter(software -> !software.serverVersion().isEmpty())
                        .map(software ->
                                new MemberHost(
                                        software,
                                        old.host()
                                                .filter(before ->
                                                        before.software().serverPid()
                                                                == software.serverPid())
                                                .flatMap(MemberHost::hardware)
                                                .or(() ->
                                                        Reads.attempt(
                                                                () -> source.hardware(target)))));
        return new Entry(old.member(), host, time.instant());
    }
}
