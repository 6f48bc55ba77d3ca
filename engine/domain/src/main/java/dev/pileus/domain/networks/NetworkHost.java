package dev.pileus.domain.networks;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NetworkLease;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.peers.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this member's host in line with the managed networks: a network is updated when its keys
/// change, and removed when it is deleted. Safe for use by many threads.
public final class NetworkHost implements NicNetworks {
    /// The tables after whose changes the networks must be reconciled.
    public static final Set<String> TABLES =
            Set.of(
                    "networks",
                    "networks_config",
                    "networks_forwards",
                    "networks_nodes",
                    "instances_devices_config",
                    "profiles_devices_config");

    private static final Logger LOG = LoggerFactory.getLogger(NetworkHost.class);

    private final NetworksService networks;
    private final NetworkSetup setup;
    private final NetworkLeases leases;
    private final FanService fans;

    /// Whether the networks were removed for a shutdown, and must stay down.
    private boolean released;

    private volatile boolean started;

    /// The last error from applying each network to the host, by network name, so that it is logged
    /// only once.
    private final Map<String, String> problems = new HashMap<>();

    /// Why each network last failed to come up, by network name.
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    public NetworkHost(NetworksService networks, NetworkLeases leases) {
        this.networks = networks;
        this.setup = networks.setup();
        this.leases = leases;
        this.fans = new FanService(networks, this::follow);
    }

    public FanService fans() {
        return fans;
    }

    public NetworkLeases leases() {
        return leases;
    }

    @Override
    public Optional<NicLink> link(String project, String name) {
        return networks.here(project, name)
                .map(network -> setup.driver(network.type()).link(LocalNetwork.of(network)));
    }

    @Override
    public Optional<NicLink> connect(String project, String name, Reservation nic) {
        return networks.here(project, name)
                .map(network -> {
                    var local = bringUp(network);
                    var driver = setup.driver(network.type());
                    // Reserves a host name only for instances of the network's own project: names
                    // from other projects could collide with them.
                    var hostName = network.project().equals(project) ? nic.hostName() : "";
                    leases.plug(driver, local, new Reservation(nic.hardwareAddress(), hostName));
                    return driver.link(local);
                });
    }

    @Override
    public void attached(String project, String name) {
        applyForwards(project, name);
    }

    NetworkSetup setup() {
        return setup;
    }

    /// Applies the stored forwards of a network to the host.
    ///
    /// @return false if this member has not set the network up
    boolean applyForwards(String project, String name) {
        return networks.here(project, name).filter(setup::forward).isPresent();
    }

    private LocalNetwork bringUp(Network network) {
        if (!isCreated(network)) {
            throw new ApiException(
                    400,
                    "Network \"%s\" is not available: %s"
                            .formatted(network.name(), network.status()));
        }
        var local = LocalNetwork.of(networks.withSubnets(network));
        try {
            setup.driver(network.type()).bringUp(local);
            fans.connect(local);
        } catch (ApiException e) {
            failures.put(network.name(), e.text());
            throw e;
        }
        failures.remove(network.name());
        return local;
    }

    private static boolean isCreated(Network network) {
        return network.status().equals(DefinitionStage.CREATED.status());
    }

    /// Brings up the networks that the host lacks when the daemon starts. Changes and removes none,
    /// since this member's replica may be behind; [#follow] does that later, and reports failures.
    public synchronized void start() {
        try {
            if (!released && setup.isImmediate()) {
                setup.exclusively(() -> setup.drivers().forEach(this::start));
            }
        } catch (DatabaseException e) {
            LOG.info("Brings the networks up later: {}", e.getMessage());
        } finally {
            started = true;
        }
    }

    private void start(NetworkDriver driver) {
        for (var network : networks.allHere(driver.type(), Set.of())) {
            try {
                if (isCreated(network) && !driver.isActive(network.name())) {
                    bringUp(network);
                    setup.forward(network);
                }
            } catch (RuntimeException e) {
                // Catches every failure, since one network must not keep the daemon from starting.
                LOG.info("Network {} is not up yet: {}", network.name(), e.getMessage());
            }
        }
    }

    /// Returns whether [#start] has tried to bring up the networks.
    public boolean hasStarted() {
        return started;
    }

    /// Reconciles the host with the networks, and removes those that were deleted.
    public synchronized void follow() {
        if (!released) {
            setup.exclusively(this::reconcile);
        }
    }

    /// Reconciles the host if an instance was deleted or has left, so that its leases are released.
    /// Cheap enough for every change of the table `instances`.
    public void followInstances() {
        if (leases.hasInstanceLeft()) {
            follow();
        }
    }

    /// Reconciles the host if a network has failed to come up, since the cause may be gone.
    public void retry() {
        if (!failures.isEmpty()) {
            follow();
        }
    }

    /// Returns what is wrong with each of this member's networks.
    public List<Condition> conditions() {
        var conditions = new ArrayList<Condition>();
        for (var driver : setup.drivers()) {
            for (var network : networks.allHere(driver.type(), Set.of())) {
                var ignored = new TreeMap<>(network.config());
                ignored.entrySet().removeIf(key -> !driver.ignores(key.getKey(), key.getValue()));
                conditions.add(
                        new Condition(
                                network,
                                List.copyOf(ignored.keySet()),
                                failures.getOrDefault(network.name(), "")));
            }
        }
        return conditions;
    }

    /// The faults of a network on this member.
    ///
    /// @param failure why it did not come up; empty if it did, or was not tried
    public record Condition(Network network, List<String> ignoredKeys, String failure) {}

    private void reconcile() {
        var isImmediate = setup.isImmediate();
        var deleted = new HashSet<>(failures.keySet());
        for (var driver : setup.drivers()) {
            // Lists the host's active networks before reading the database, so that a network
            // created meanwhile is not torn down.
            var active = driver.active();
            var all = networks.allHere(driver.type(), active);
            active.stream().filter(name -> isMissing(name, all)).forEach(driver::tearDown);
            for (var network : all) {
                deleted.remove(network.name());
                if (isCreated(network)) {
                    follow(driver, network, isImmediate || active.contains(network.name()));
                }
            }
        }
        deleted.forEach(failures::remove);
    }

    private static boolean isMissing(String name, List<Network> all) {
        return all.stream().noneMatch(network -> network.name().equals(name));
    }

    private void follow(NetworkDriver driver, Network network, boolean up) {
        try {
            var completed = networks.withSubnets(network);
            if (up) {
                bringUp(completed);
                setup.forward(completed);
                leases.follow(driver, network.name());
            } else {
                // Forgets the failure of a network that waits for an instance, since nothing
                // retries it.
                failures.remove(network.name());
            }
            problems.remove(network.name());
        } catch (ApiException e) {
            if (!e.text().equals(problems.put(network.name(), e.text()))) {
                LOG.warn("Network {} stays as it was: {}", network.name(), e.text());
            }
        }
    }

    /// Removes the networks that have no instance attached, when the host or the daemon shuts down.
    public synchronized void release() {
        released = true;
        for (var driver : setup.drivers()) {
            driver.active().stream().filter(driver::awaitUnused).forEach(driver::tearDown);
        }
    }

    /// Ends the drivers' background work when the daemon stops. The networks stay up.
    public void close() {
        setup.drivers().forEach(NetworkDriver::close);
    }

    /// Asks a member for its DHCP leases on a network.
    @JsonTypeName("NetworkHost.AskLeases")
    record AskLeases(String project, String network) implements Message<ToldLeases> {
        @Override
        public Class<ToldLeases> answer() {
            return ToldLeases.class;
        }

        @Override
        public Duration timeout() {
            return GLANCE;
        }
    }

    record ToldLeases(List<NetworkLease> leases) {
        ToldLeases {
            leases = List.copyOf(leases);
        }
    }
}
