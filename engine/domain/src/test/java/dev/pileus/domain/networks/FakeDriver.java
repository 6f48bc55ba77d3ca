package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.Network.NetworkState;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Bridges that exist only in memory, on a host that has the interfaces `lo` and `eth0`.
public final class FakeDriver implements NetworkDriver {
    final Map<String, LocalNetwork> up = new ConcurrentHashMap<>();
    List<StaticLease> assigned = List.of();
    List<ForwardRule> forwarded = List.of();
    boolean permitted = true;
    private final Set<String> plugged = ConcurrentHashMap.newKeySet();

    /// Whether a bridge fails after its interface is created, and forwards fail.
    boolean broken;

    public HostInterfaces host() {
        return new HostInterfaces() {
            @Override
            public List<HostInterface> list() {
                return List.of(
                        new HostInterface("lo", "loopback"), new HostInterface("eth0", "physical"));
            }

            @Override
            public Optional<NetworkState> state(String name) {
                return Optional.empty();
            }

            @Override
            public boolean isConfigurable() {
                return permitted;
            }
        };
    }

    @Override
    public String type() {
        return "bridge";
    }

    @Override
    public Optional<String> obstacle() {
        return Optional.empty();
    }

    @Override
    public Options keys() {
        return Options.builder().family(ValueRule.anything(), "(bridge|ipv[46])\\..+").build();
    }

    @Override
    public Map<String, String> defaults(Map<String, String> config) {
        return Map.of("ipv4.address", "auto", "ipv6.address", "auto");
    }

    @Override
    public boolean ignores(String key, String value) {
        return !keys().knows(key);
    }

    @Override
    public Optional<String> complaint(LocalNetwork network) {
        return network.setting("ipv4.address").endsWith("/32")
                ? Optional.of("no room")
                : Optional.empty();
    }

    @Override
    public void checkHost(LocalNetwork network) {
        if (network.setting("bridge.external_interfaces").equals("eth0")) {
            throw new ApiException(400, "eth0 has addresses");
        }
        if (network.name().equals("eth0")) {
            throw new ApiException(
                    400, "Network interface \"eth0\" exists already, of type physical");
        }
    }

    @Override
    public void bringUp(LocalNetwork network) {
        up.put(network.name(), network);
        if (broken) {
            throw new ApiException(500, "no dnsmasq");
        }
    }

    @Override
    public void tearDown(String name) {
        up.remove(name);
        forwarded = List.of();
    }

    @Override
    public Set<String> active() {
        return Set.copyOf(up.keySet());
    }

    @Override
    public NicLink link(LocalNetwork network) {
        return new NicLink("bridged", network.name(), 0);
    }

    @Override
    public void plug(LocalNetwork network, Reservation nic) {
        plugged.add(nic.hardwareAddress());
    }

    @Override
    public Set<String> plugged(String name) {
        return Set.copyOf(plugged);
    }

    @Override
    public void unplug(String name, Set<String> hardwareAddresses) {
        plugged.removeAll(hardwareAddresses);
    }

    @Override
    public boolean hasForwards() {
        return true;
    }

    @Override
    public void forward(LocalNetwork network, List<ForwardRule> rules) {
        if (broken) {
            throw new ApiException(500, "no nft");
        }
        forwarded = List.copyOf(rules);
    }

    @Override
    public void assign(String name, List<StaticLease> leases) {
        assigned = List.copyOf(leases);
    }

    @Override
    public Optional<NetworkState> state(LocalNetwork network) {
        return Optional.empty();
    }
}
