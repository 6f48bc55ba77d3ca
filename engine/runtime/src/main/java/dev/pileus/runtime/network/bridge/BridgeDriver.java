package dev.pileus.runtime.network.bridge;

import dev.pileus.api.ApiException;
import dev.pileus.api.Network.NetworkState;
import dev.pileus.base.CommaList;
import dev.pileus.domain.networks.Fan;
import dev.pileus.domain.networks.FanDriver;
import dev.pileus.domain.networks.FanKeys;
import dev.pileus.domain.networks.ForwardRule;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.domain.networks.NetworkDriver;
import dev.pileus.domain.networks.NicLink;
import dev.pileus.domain.networks.Reservation;
import dev.pileus.domain.networks.StaticLease;
import dev.pileus.domain.options.Options;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.HostCommand;
import dev.pileus.runtime.network.LinuxInterfaces;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Provides networks of type `bridge`. A bridge created by an administrator, or by another member
/// on the same host, is used but never changed or removed. Thread-safe.
public final class BridgeDriver implements NetworkDriver {
    private static final String TYPE = "bridge";

    private final HostFiles files;
    private final LinuxInterfaces interfaces;
    private final Path stateDir;
    private final FanBridges fans;
    private final NftRuleset ruleset = new NftRuleset(this::isActive);

    /// Creates the driver of one member.
    ///
    /// @param stateDir the member's state directory
    public BridgeDriver(HostFiles files, Path stateDir) {
        this.files = files;
        this.interfaces = new LinuxInterfaces(files);
        this.stateDir = stateDir.toAbsolutePath().normalize();
        this.fans = new FanBridges(files, this.stateDir, ruleset);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Optional<String> obstacle() {
        return HostCommand.missingIp();
    }

    @Override
    public Options keys() {
        return BridgeKeys.ALL;
    }

    @Override
    public Map<String, String> defaults(Map<String, String> config) {
        return Fan.isFan(config)
                ? FanKeys.DEFAULTS
                : Map.of("ipv4.address", "auto", "ipv6.address", "auto");
    }

    @Override
    public void validate(LocalNetwork network) {
        FanKeys.validate(network);
    }

    @Override
    public boolean ignores(String key, String value) {
        return BridgeKeys.isIgnored(key, value);
    }

    @Override
    public Optional<String> complaint(LocalNetwork network) {
        return BridgeTrial.complaint(network, folder(network.name()).path());
    }

    @Override
    public Optional<FanDriver> fan() {
        return Optional.of(fans);
    }

    @Override
    public void checkHost(LocalNetwork network) {
        checkName(network.name());
        fans.checkHost(network);
        ports(network.name())
                .requireUsable(CommaList.items(network.setting("bridge.external_interfaces")));
    }

    @Override
    public void checkName(String name) {
        interfaces
                .type(name)
                .filter(type -> !type.equals(TYPE))
                .ifPresent(type -> {
                    throw new ApiException(
                            400,
                            "Network interface \"%s\" exists already, of type %s"
                                    .formatted(name, type));
                });
    }

    @Override
    public synchronized void bringUp(LocalNetwork network) {
        var underlay = fans.locate(network);
        var asked = BridgeSettings.of(fans.asBridge(network, underlay));
        var wanted = HostCommand.hasIpv6() ? asked : asked.withoutIpv6();
        var name = wanted.name();
        var link = bridgeLink(name);
        if (!link.exists()) {
            ports(name).requirePresent(wanted.ports());
            if (!link.create()) {
                // Leaves the bridge alone: another member on this host created it first.
                return;
            }
            folder(name).forgetApplied();
        }
        if (!link.isOwn()) {
            link.requireBridge();
            return;
        }
        var applied = folder(name).applied();
        var routes = BridgeSettings.routes(network, wanted);
        // Omits empty routes, so that a bridge that an earlier release has set up stays untouched.
        var settings = routes.isEmpty() ? wanted.toString() : wanted + " routes=" + routes;
        if (applied.equals(settings)) {
            // The table may have been deleted while no daemon ran.
            setFirewall(wanted);
        } else {
            apply(wanted, applied);
            link.setRoutes(routes);
            folder(name).saveApplied(settings);
        }
        server(name).serve(wanted);
        fans.bringUp(network, underlay);
    }

    private void apply(Bridge wanted, String applied) {
        var name = wanted.name();
        var server = server(name);
        var folder = folder(name);
        server.check(wanted);
        ports(name).requirePresent(wanted.ports());
        folder.forgetApplied();
        server.stop();
        // leases survive unless the IPv4 configuration has changed
        if (!applied.contains("ipv4=" + wanted.ipv4())) {
            server.forgetLeases();
        }
        bridgeLink(name).configure(wanted);
        ports(name).set(wanted.ports());
        IpForwarding.enable(wanted);
        setFirewall(wanted);
    }

    private void setFirewall(Bridge bridge) {
        ruleset.set(BridgeFirewall.table(bridge.name()), BridgeFirewall.chains(bridge));
    }

    @Override
    public synchronized void tearDown(String name) {
        fans.tearDown(name);
        if (!isActive(name)) {
            return;
        }
        server(name).stop();
        ruleset.delete(BridgeFirewall.table(name));
        ruleset.delete(ForwardChains.table(name));
        bridgeLink(name).delete();
        folder(name).delete();
    }

    @Override
    public synchronized Set<String> active() {
        return files.names(LinuxInterfaces.NET).stream()
                .filter(this::isActive)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean awaitUnused(String name) {
        return ports(name).awaitUnused();
    }

    @Override
    public NicLink link(LocalNetwork network) {
        return new NicLink("bridged", network.name(), fans.nicMtu(network));
    }

    @Override
    public synchronized void plug(LocalNetwork network, Reservation nic) {
        if (isActive(network.name())) {
            server(network.name()).reserve(nic);
        }
    }

    @Override
    public synchronized Set<String> plugged(String name) {
        return isActive(name) ? server(name).reserved() : Set.of();
    }

    @Override
    public synchronized void unplug(String name, Set<String> hardwareAddresses) {
        if (isActive(name)) {
            server(name).release(hardwareAddresses, bridgeLink(name).ipv4Address());
        }
    }

    @Override
    public synchronized void assign(String name, List<StaticLease> leases) {
        if (isActive(name)) {
            server(name).assign(leases);
        }
    }

    @Override
    public List<Lease> leases(String name) {
        return isActive(name) ? server(name).leases() : List.of();
    }

    @Override
    public boolean hasForwards() {
        return true;
    }

    @Override
    public synchronized void forward(LocalNetwork network, List<ForwardRule> rules) {
        if (isActive(network.name())) {
            ruleset.set(ForwardChains.table(network.name()), ForwardChains.render(network, rules));
            if (!rules.isEmpty()) {
                ports(network.name()).enableHairpin();
            }
        }
    }

    @Override
    public Optional<NetworkState> state(LocalNetwork network) {
        return interfaces.state(network.name());
    }

    @Override
    public boolean isActive(String name) {
        return bridgeLink(name).isOwn();
    }

    @Override
    public void close() {
        ruleset.close();
    }

    private BridgeLink bridgeLink(String name) {
        return new BridgeLink(files, name, "pileus:" + stateDir);
    }

    private BridgeFolder folder(String name) {
        return new BridgeFolder(stateDir, name);
    }

    private BridgePorts ports(String name) {
        return new BridgePorts(files, name, folder(name));
    }

    private AddressServer server(String name) {
        return new AddressServer(HostCommand.network(name), folder(name).path(), name);
    }
}
