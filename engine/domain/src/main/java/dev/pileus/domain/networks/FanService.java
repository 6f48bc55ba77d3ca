package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.Network;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.networks.FanRepository.Announcement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes this member's underlay address and DHCP host names for each fan network, and
/// configures the host with those of the other members (decision 0044).
public final class FanService {
    /// The tables after whose changes [#invalidate] must be called.
    public static final Set<String> TABLES =
            Set.of(
                    "networks",
                    "networks_config",
                    "networks_nodes",
                    "networks_fan_members",
                    "networks_fan_names",
                    "nodes",
                    "instances");

    /// The number of polls between two checks of the host's address, each of which runs a program.
    static final int POLLS_PER_CHECK = 5;

    private static final Logger LOG = LoggerFactory.getLogger(FanService.class);

    /// Matches the host names that may be published. Guests choose their own names, which are
    /// written to files on other members.
    private static final Pattern HOST_NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,62}");

    private final NetworksService networks;
    private final FanRepository repository;
    private final Runnable reconcile;
    private final AtomicBoolean isStale = new AtomicBoolean(true);

    // The following fields are not synchronized: only the polling thread uses them.
    private final Map<String, Optional<Announcement>> published = new HashMap<>();
    private List<LocalNetwork> fans = List.of();
    private String problem = "";
    private long polls;

    /// Creates the service that keeps this member's fan networks connected.
    ///
    /// @param reconcile brings all networks up again
    FanService(NetworksService networks, Runnable reconcile) {
        this.networks = networks;
        this.repository = networks.fans();
        this.reconcile = reconcile;
    }

    /// Makes the next [#poll] reload the fan networks and their peers from the database.
    public void invalidate() {
        isStale.set(true);
    }

    /// Connects a fan network that was just brought up to the other members; does nothing for other
    /// networks. Synchronized, so that an older list of peers never replaces a newer one.
    synchronized void connect(LocalNetwork network) {
        if (Fan.isFan(network.config())) {
            var peers = repository.peers(network.name(), Fan.of(network.config()));
            bridges().fan().ifPresent(driver -> driver.connect(network, peers));
        }
    }

    /// Applies database changes to this member's fan networks, and publishes changes of its
    /// underlay address and DHCP leases. To be called each second, by one thread at a time. Blocks
    /// while it has something to publish and the cluster has no quorum.
    public void poll() {
        var isDone = false;
        try {
            if (isStale.getAndSet(false)) {
                reload();
            }
            bridges().fan().ifPresent(this::followHost);
            isDone = true;
            problem = "";
        } catch (ApiException e) {
            if (!e.text().equals(problem)) {
                LOG.warn("Cannot update the fan: {}", e.text());
            }
            problem = e.text();
        } finally {
            if (!isDone) {
                invalidate();
            }
        }
    }

    private void reload() {
        published.clear();
        fans =
                networks.allHere(NetworkKind.BRIDGE, Set.of()).stream()
                        .filter(FanService::isCreatedFan)
                        .map(LocalNetwork::of)
                        .toList();
        fans.forEach(this::connect);
    }

    private static boolean isCreatedFan(Network network) {
        return Fan.isFan(network.config())
                && network.status().equals(DefinitionStage.CREATED.status());
    }

    private void followHost(FanDriver driver) {
        if (++polls % POLLS_PER_CHECK == 0
                && !fans.isEmpty()
                && networks.setup().isImmediate()
                && fans.stream().anyMatch(driver::isOutdated)) {
            reconcile.run();
        }
        for (var fan : fans) {
            driver.address(fan.name()).ifPresent(address -> publish(fan.name(), address));
        }
    }

    private void publish(String network, String address) {
        var names = new HashMap<String, String>();
        for (var lease : bridges().leases(network)) {
            var name = lease.hostName().toLowerCase(Locale.ROOT);
            if (HOST_NAME.matcher(name).matches()) {
                names.put(name, lease.address());
            }
        }
        var own = Optional.of(new Announcement(address, names));
        if (!own.equals(published.computeIfAbsent(network, repository::own))) {
            repository.publish(network, own.get());
            published.put(network, own);
        }
    }

    private NetworkDriver bridges() {
        return networks.setup().driver(NetworkKind.BRIDGE);
    }
}
