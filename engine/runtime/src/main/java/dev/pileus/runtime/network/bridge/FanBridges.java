package dev.pileus.runtime.network.bridge;

import static dev.pileus.runtime.network.LinuxInterfaces.NET;

import dev.pileus.api.ApiException;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.Subnet;
import dev.pileus.domain.networks.Fan;
import dev.pileus.domain.networks.FanDriver;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.runtime.FileModes;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds to a bridge what makes it part of a fan: the tunnel, its firewall table, and the names of
/// the other members' instances. Thread-safe.
final class FanBridges implements FanDriver {
    private static final Logger LOG = LoggerFactory.getLogger(FanBridges.class);

    /// The file with this member's address in the underlay. It marks the tunnel and the nftables
    /// table as this member's, so it is written before they are created and emptied after they are
    /// deleted.
    private static final String ADDRESS = "fan.address";

    /// The file with the tunnel's settings, written once the tunnel is completely set up.
    private static final String APPLIED = "fan.applied";

    private static final String HOSTS = "fan.hosts";

    /// The tunnel's overhead per packet in bytes: the headers of IPv4, UDP, VXLAN and Ethernet.
    private static final int OVERHEAD = 50;

    private final HostFiles files;
    private final Path stateDir;
    private final NftRuleset ruleset;

    /// The nftables chains last applied to each fan network. They list its peers, so unchanged
    /// chains mean unchanged routes.
    private final Map<String, String> routed = new HashMap<>();

    FanBridges(HostFiles files, Path stateDir, NftRuleset ruleset) {
        this.files = files;
        this.stateDir = stateDir;
        this.ruleset = ruleset;
    }

    @Override
    public Subnet gatewaySubnet() {
        var host = HostCommand.network("fan");
        return Underlay.gatewaySubnet(
                host.ip("-4", "route", "show", "default"), Underlay.addresses(host));
    }

    /// Rejects with 400 a fan for which this host has no address, or whose tunnel's name is taken.
    void checkHost(LocalNetwork network) {
        if (locate(network).isPresent()) {
            requireFreeName(network.name());
        }
    }

    private void requireFreeName(String network) {
        var tunnel = tunnel(network);
        if (tunnel.exists() && !isOwn(network)) {
            throw new ApiException(
                    400, "Network interface \"%s\" exists already".formatted(tunnel.name()));
        }
    }

    /// Returns this member's interface and address in the fan's underlay; empty if the network is
    /// not a fan.
    ///
    /// @throws ApiException 400 if the member has no address in the underlay
    Optional<Underlay> locate(LocalNetwork network) {
        if (!Fan.isFan(network.config())) {
            return Optional.empty();
        }
        var found = underlay(network);
        if (found.isEmpty()) {
            throw new ApiException(
                    400,
                    "Network \"%s\": this member has no address in the fan underlay %s"
                            .formatted(network.name(), network.setting(Fan.UNDERLAY)));
        }
        return found;
    }

    private Optional<Underlay> underlay(LocalNetwork network) {
        return Underlay.find(
                files,
                Underlay.addresses(HostCommand.network(network.name())),
                Fan.of(network.config()).underlay(),
                folder(network.name()).read(ADDRESS));
    }

    /// Returns the standard bridge that serves this member's subnet. NAT is left to [FanFirewall].
    LocalNetwork asBridge(LocalNetwork network, Optional<Underlay> underlay) {
        var config = new HashMap<>(network.config());
        config.keySet().removeIf(key -> key.equals(Fan.MODE) || key.startsWith("fan."));
        if (underlay.isPresent()) {
            var subnet = Fan.of(network.config()).subnet(underlay.get().address());
            var mtu = mtu(network, underlay.get());
            config.put("ipv4.address", subnet.addressAt(1) + "/" + subnet.length());
            config.put("ipv4.nat", "false");
            config.put("bridge.mtu", Integer.toString(mtu));
            config.put(
                    "raw.dnsmasq",
                    "dhcp-option-force=option:mtu,%s\naddn-hosts=%s\n%s"
                            .formatted(
                                    mtu,
                                    folder(network.name()).path().resolve(HOSTS),
                                    network.setting("raw.dnsmasq")));
        }
        return new LocalNetwork(network.name(), config);
    }

    private static int mtu(LocalNetwork network, Underlay underlay) {
        var largest = underlay.mtu() - OVERHEAD;
        var asked = network.number("bridge.mtu");
        return asked == 0 ? largest : Math.min(asked, largest);
    }

    /// Returns the MTU for the NICs of any bridge in bytes; 0 for the default.
    int nicMtu(LocalNetwork network) {
        return Fan.isFan(network.config())
                ? (int) files.number(NET + network.name() + "/mtu").orElse(0)
                : network.number("bridge.mtu");
    }

    /// Creates a fan's VXLAN tunnel, without peers, unless it is already up with the wanted
    /// settings. Removes the tunnel if the network is not a fan.
    synchronized void bringUp(LocalNetwork network, Optional<Underlay> underlay) {
        var name = network.name();
        if (underlay.isEmpty()) {
            tearDown(name);
        } else if (!isApplied(network, underlay.get())) {
            requireFreeName(name);
            var own = underlay.get().address();
            forgetApplied(name);
            folder(name).write(ADDRESS, own);
            tunnel(name).delete();
            ruleset.set(FanFirewall.table(name), FanFirewall.chains(network, own, Set.of()));
            tunnel(name)
                    .create(Fan.of(network.config()), underlay.get(), mtu(network, underlay.get()));
            folder(name).write(APPLIED, settings(network, underlay.get()));
        }
    }

    private boolean isApplied(LocalNetwork network, Underlay underlay) {
        return tunnel(network.name()).isUp()
                && folder(network.name()).read(APPLIED).equals(settings(network, underlay));
    }

    private static String settings(LocalNetwork network, Underlay underlay) {
        return "%s %s %s %s"
                .formatted(
                        plan(network),
                        underlay.device(),
                        underlay.address(),
                        mtu(network, underlay));
    }

    private static String plan(LocalNetwork network) {
        var fan = Fan.of(network.config());
        return fan.underlay() + " " + fan.overlay();
    }

    private void forgetApplied(String network) {
        routed.remove(network);
        folder(network).write(APPLIED, "");
    }

    @Override
    public boolean isOutdated(LocalNetwork network) {
        return underlay(network).filter(found -> !isApplied(network, found)).isPresent();
    }

    @Override
    public synchronized Optional<String> address(String network) {
        return tunnel(network).isUp() && !folder(network).read(APPLIED).isEmpty()
                ? Optional.of(folder(network).read(ADDRESS))
                : Optional.empty();
    }

    @Override
    public synchronized void connect(LocalNetwork network, FanPeers peers) {
        var name = network.name();
        var own = address(name);
        // Skips a tunnel that is down, or that was made for other underlay or overlay subnets and
        // is about to be replaced.
        if (own.isEmpty() || !folder(name).read(APPLIED).startsWith(plan(network) + " ")) {
            return;
        }
        var others = new TreeSet<>(peers.addresses());
        var isShared = others.remove(own.get());
        var chains = FanFirewall.chains(network, own.get(), others);
        if (!chains.equals(routed.get(name))) {
            if (isShared) {
                LOG.warn("Fan {}: another member has the address {} too", name, own.get());
            }
            routed.remove(name);
            ruleset.set(FanFirewall.table(name), chains);
            tunnel(name).route(Fan.of(network.config()), others);
            routed.put(name, chains);
        }
        setNames(network, peers.names());
    }

    /// Writes the names of other members' instances to a hosts file of dnsmasq. Only fully
    /// qualified names are written: a guest could otherwise claim a name of `/etc/hosts`.
    private void setNames(LocalNetwork network, Map<String, String> names) {
        var host = HostCommand.network(network.name());
        var folder = folder(network.name());
        var domain = network.config().getOrDefault("dns.domain", "incus").split(",", 2)[0];
        var text = new StringBuilder();
        new TreeMap<>(names)
                .forEach((name, address) ->
                        text.append("%s %s.%s\n".formatted(address, name, domain)));
        if (folder.read(HOSTS).contentEquals(text)) {
            return;
        }
        try {
            // Replaces the hosts file atomically and makes it world-readable, since dnsmasq reads
            // it as another user.
            var draft = Files.writeString(folder.path().resolve(HOSTS + ".new"), text);
            FileModes.set(draft, "rw-r--r--");
            DurableFiles.rename(draft, folder.path().resolve(HOSTS));
            new AddressServer(host, folder.path(), network.name()).reload();
        } catch (IOException e) {
            throw host.problem("cannot write the names of other members: " + e.getMessage());
        }
    }

    /// Removes the tunnel and its table, if this member made them.
    synchronized void tearDown(String network) {
        if (isOwn(network)) {
            routed.remove(network);
            tunnel(network).delete();
            ruleset.delete(FanFirewall.table(network));
            forgetApplied(network);
            folder(network).write(ADDRESS, "");
        }
    }

    private boolean isOwn(String network) {
        return !folder(network).read(ADDRESS).isEmpty();
    }

    private BridgeFolder folder(String network) {
        return new BridgeFolder(stateDir, network);
    }

    private FanTunnel tunnel(String network) {
        return new FanTunnel(files, network, folder(network));
    }
}
