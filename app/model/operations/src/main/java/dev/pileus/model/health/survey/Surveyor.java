package dev.pileus.model.health.survey;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerCalls;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.MemberReport;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.compare.DaemonTraits;
import dev.pileus.model.compare.NetworkTraits;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the requests of a [HealthSurvey]. A member that fails the first request gets no further
/// ones, so a hung member costs only one timeout.
public final class Surveyor implements IncrementalSurvey.Source {

    private static final Logger LOG = LoggerFactory.getLogger(Surveyor.class);
    private static final int AT_ONCE = 8;

    /// The most networks times members whose interfaces are compared.
    private static final int NETWORK_BUDGET = 2000;

    private final ServerApi cluster;
    private final Duration timeout;
    private final InstantSource time;
    private final int networkBudget;

    public Surveyor(ServerApi cluster, Duration timeout, InstantSource time) {
        this(cluster, timeout, time, NETWORK_BUDGET);
    }

    Surveyor(ServerApi cluster, Duration timeout, InstantSource time, int networkBudget) {
        this.networkBudget = networkBudget;
        this.cluster = cluster;
        this.timeout = timeout;
        this.time = time;
    }

    /// Returns an API client that does not fail over to other endpoints, since a timeout is caused
    /// by the target member.
    private ServerApi api() {
        return cluster.only(cluster.firstEndpoint())
                .within(new Timeouts(timeout, timeout, timeout));
    }

    /// Reads the version, drivers, CPU vendor, clock offset, pool usage and traits of the named
    /// members, except those known to be unreachable.
    @Override
    public Map<String, MemberFacts> members(ClusterImage image, Collection<String> names)
            throws InterruptedException {
        var facts = new ConcurrentHashMap<String, MemberFacts>();
        boolean hasMachines = image.instances().stream().anyMatch(Instance::isVirtualMachine);
        var asked = names.stream().filter(name -> !hasFailed(image, name)).toList();
        var networks = new NetworkTraits(image, networkBudget);
        ParallelReads.forEach(
                asked,
                AT_ONCE,
                name -> facts.put(name, member(image, name, hasMachines, networks)));
        return facts;
    }

    public static boolean hasFailed(ClusterImage image, String member) {
        return image.member(member).filter(one -> one.reachability().hasFailed()).isPresent();
    }

    private MemberFacts member(
            ClusterImage image, String name, boolean hasMachines, NetworkTraits networks) {
        var asked = time.instant();
        var dated = attempt(() -> api().server().getDated(name));
        var answered = time.instant();
        // Discards an answer from another member: some servers ignore the `target` parameter of a
        // restricted client.
        var environment =
                dated.map(one -> one.server().environment())
                        .filter(one -> name.isEmpty() || one.serverName().equals(name));
        if (environment.isEmpty()) {
            return MemberFacts.NONE;
        }
        return new MemberFacts(
                environment
                        .map(Server.ServerEnvironment::serverVersion)
                        .filter(one -> !one.isEmpty()),
                environment.flatMap(one -> DaemonTraits.drivers(one.driver(), one.driverVersion())),
                hasMachines ? vendor(image, name) : Optional.empty(),
                dated.flatMap(ServerCalls.Dated::date)
                        .map(date -> MemberFacts.ClockOffset.of(asked, date, answered)),
                pools(image, name),
                dated.map(answer ->
                        DaemonTraits.of(answer.server(), image)
                                .thatCanMatter()
                                .and(networks.read(api(), name))));
    }

    private Optional<String> vendor(ClusterImage image, String member) {
        return report(image, member)
                .resources()
                .map(MemberReport.PackedJson::unpack)
                .or(() -> attempt(() -> api().server().resourcesAsJson(member)))
                .map(resources ->
                        resources
                                .at("/cpu/sockets")
                                .valueStream()
                                .map(socket -> socket.path("vendor").asString(""))
                                .distinct()
                                .collect(Collectors.joining(", ")))
                .filter(vendor -> !vendor.isEmpty());
    }

    /// Returns the member's state and resources that the `ClusterImage` already holds, so that no
    /// request is needed for them.
    private static MemberReport report(ClusterImage image, String member) {
        return image.member(member)
                .flatMap(MemberImage::load)
                .map(MemberLoad::report)
                .orElse(MemberReport.NONE);
    }

    /// Returns the usage of each pool on a member. Requests separately each pool that the member's
    /// state does not cover, since one broken pool fails the whole state request.
    private Map<String, PoolUsage> pools(ClusterImage image, String member) {
        var pools = new HashMap<String, PoolUsage>();
        if (!member.isEmpty() && image.tellsLoad()) {
            report(image, member)
                    .state()
                    .or(() -> attempt(() -> api().members().state(member)))
                    .ifPresent(state -> pools.putAll(state.storagePools()));
        }
        for (var pool : image.definitions().pools()) {
            if (pool.status().equals(StoragePool.CREATED) && !pools.containsKey(pool.name())) {
                attempt(() -> api().storagePools().usage(member, pool.name()))
                        .ifPresent(usage -> pools.put(pool.name(), usage));
            }
        }
        return pools;
    }

    /// Returns the backup counts of the image, or reads them if it has none.
    Map<InstanceKey, Integer> backups(ClusterImage image) throws InterruptedException {
        var observed = StoredBackups.of(image);
        return observed.due().isEmpty()
                ? StoredBackups.count(api(), image, image.instances())
                : observed.counts();
    }

    private static <T> Optional<T> attempt(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (ClientException | IllegalArgumentException failed) {
            LOG.debug("A request of the health survey failed: {}", failed.getMessage());
            return Optional.empty();
        }
    }
}
