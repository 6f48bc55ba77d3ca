package dev.pileus.cli.init;

import dev.pileus.api.JoinToken;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.Dialogue;
import dev.pileus.cli.init.ClusterSetup.TargetMember;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Asks the questions of interactive `init` in the order of the stock clients (contract 19.1), and
/// builds a preseed from the answers.
final class Interview {
    private static final String LISTEN_KEY = "core.https_address";

    private final Dialogue dialogue;
    private final InitEnvironment surroundings;
    private final Map<String, String> config = new HashMap<>();
    private final List<Preseed.NetworkSeed> networks = new ArrayList<>();
    private final List<Preseed.PoolSeed> pools = new ArrayList<>();
    private final Map<String, Map<String, String>> devices = new HashMap<>();

    Interview(Dialogue dialogue, InitEnvironment surroundings) {
        this.dialogue = dialogue;
        this.surroundings = surroundings;
    }

    Preseed ask() {
        if (!dialogue.confirm("Would you like to use clustering?", false)) {
            return askAlone();
        }
        var address =
                dialogue.ask(
                        "What IP address or DNS name should be used to reach this server?",
                        surroundings.address(),
                        Interview::addressComplaint);
        var reachable = withPort(address);
        if (dialogue.confirm("Are you joining an existing cluster?", false)) {
            return askJoin(reachable);
        }
        var name =
                dialogue.ask(
                        "What member name should be used to identify this server in the cluster?",
                        surroundings.hostName(),
                        Interview::requireNonEmpty);
        config.put(LISTEN_KEY, reachable);
        new StorageQuestions(dialogue, surroundings).askClustered().forEach(this::addPool);
        if (!askInterface(true) && isFanAddress(address)) {
            new FanQuestions(dialogue, surroundings)
                    .askUnderlay(HostAddress.parse(address).host())
                    .ifPresent(this::addFan);
        }
        askImages();
        return preseed(Preseed.ClusterSeed.first(name));
    }

    private Preseed askJoin(String address) {
        var token = askToken();
        if (!dialogue.confirm(
                "All existing data is lost when joining a cluster, continue?", false, " ")) {
            throw new CommandException("User aborted configuration");
        }
        var invitation = surroundings.redeem(token);
        var values = new ArrayList<MemberConfigKey>();
        for (var key : invitation.form()) {
            var value =
                    dialogue.ask(
                            "Choose \"%s\" property for %s \"%s\""
                                    .formatted(
                                            key.key(), key.entity().replace('-', ' '), key.name()));
            values.add(
                    new MemberConfigKey(
                            key.entity(), key.name(), key.key(), value, key.description()));
        }
        return preseed(
                new Preseed.ClusterSeed(
                        token.serverName(),
                        true,
                        values,
                        invitation.target().address(),
                        invitation.target().certificate(),
                        "",
                        address,
                        "",
                        ""));
    }

    private JoinToken askToken() {
        while (true) {
            try {
                return ClusterSetup.token(dialogue.ask("Please provide join token"));
            } catch (CommandException e) {
                dialogue.complain(String.valueOf(e.getMessage()));
            }
        }
    }

    private Preseed askAlone() {
        new StorageQuestions(dialogue, surroundings).askStandalone().ifPresent(this::addPool);
        if (dialogue.confirm("Would you like to create a new local network bridge?", true)) {
            askBridge();
        } else {
            askInterface(false);
        }
        askNetworkAccess();
        askImages();
        return preseed(null);
    }

    /// Adds a storage pool to the preseed. If the pool can hold instances, puts the default
    /// profile's root disk on it, replacing an earlier choice.
    private void addPool(Preseed.PoolSeed pool) {
        pools.add(pool);
        if (StorageQuestions.holdsInstances(pool.driver())) {
            devices.put("root", Map.of("type", "disk", "path", "/", "pool", pool.name()));
        }
    }

    /// Returns whether a fan network can be offered for the member's address. A fan needs IPv4 that
    /// other hosts can reach, so loopback and IPv6 addresses do not qualify.
    private static boolean isFanAddress(String address) {
        return !address.startsWith("127.") && !address.startsWith("[");
    }

    private void addFan(String underlay) {
        addNetwork(
                "pileusfan0",
                "bridge",
                Map.of("bridge.mode", "fan", "fan.underlay_subnet", underlay));
    }

    private void addNetwork(String name, String type, Map<String, String> keys) {
        networks.add(new Preseed.NetworkSeed(name, type, "", "", keys));
        devices.put("eth0", Map.of("type", "nic", "name", "eth0", "network", name));
    }

    private void askBridge() {
        var name =
                dialogue.ask(
                        "What should the new bridge be called?",
                        "pileusbr0",
                        Interview::requireNonEmpty);
        var keys = new HashMap<String, String>();
        keys.put("ipv4.address", askSubnet("IPv4"));
        keys.put("ipv6.address", askSubnet("IPv6"));
        addNetwork(name, "bridge", keys);
    }

    private String askSubnet(String family) {
        return dialogue.ask(
                "What %s address should be used? (CIDR subnet notation, “auto” or “none”)"
                        .formatted(family),
                "auto",
                Interview::requireNonEmpty);
    }

    /// Asks for an existing bridge or host interface for the default profile's NIC, and returns
    /// whether one was chosen.
    private boolean askInterface(boolean clustered) {
        if (!dialogue.confirm(
                "Would you like to use an existing bridge or host interface?", false)) {
            return false;
        }
        var name = dialogue.ask("Name of the existing bridge or host interface");
        var kind = surroundings.interfaceKind(name);
        while (kind == InitEnvironment.InterfaceKind.MISSING) {
            dialogue.complain("The requested interface doesn't exist. Please choose another one.");
            name = dialogue.ask("Name of the existing bridge or host interface");
            kind = surroundings.interfaceKind(name);
        }
        if (clustered
                && kind != InitEnvironment.InterfaceKind.BRIDGE
                && dialogue.confirm(
                        "Should each joining member name an interface of its own?", true)) {
            addNetwork("pileusnet0", "macvlan", Map.of("parent", name));
            return true;
        }
        devices.put(
                "eth0",
                Map.of(
                        "type",
                        "nic",
                        "name",
                        "eth0",
                        "nictype",
                        kind == InitEnvironment.InterfaceKind.BRIDGE ? "bridged" : "macvlan",
                        "parent",
                        name));
        return true;
    }

    private void askNetworkAccess() {
        if (!dialogue.confirm(
                "Would you like the server to be available over the network?", false)) {
            return;
        }
        var address =
                dialogue.ask(
                        "Address to bind to (not including port)",
                        "all",
                        Interview::requireNonEmpty);
        var port = dialogue.ask("Port to bind to", "8443", Interview::portComplaint);
        var host = address.equals("all") ? "[::]" : address;
        config.put(
                LISTEN_KEY,
                (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host)
                        + ":"
                        + port);
    }

    private void askImages() {
        if (!dialogue.confirm(
                "Would you like stale cached images to be updated automatically?", true)) {
            config.put("images.auto_update_interval", "0");
        }
    }

    private Preseed preseed(Preseed.@Nullable ClusterSeed cluster) {
        var profiles =
                devices.isEmpty()
                        ? List.<Preseed.ProfileSeed>of()
                        : List.of(new Preseed.ProfileSeed("default", "", "", Map.of(), devices));
        return Preseed.of(config, networks, pools, profiles, List.of(), cluster);
    }

    private static String withPort(String address) {
        return HostAddress.parse(address).toString();
    }

    private static Optional<String> addressComplaint(String address) {
        try {
            return switch (Endpoint.parse(address)) {
                case Endpoint.Https(String host, int _, String _)
                        when host.equals("0.0.0.0") || host.equals("::") ->
                        Optional.of("An address that others can reach is needed, no wildcard");
                case Endpoint.Https https when HostAddress.tryParse(address).isEmpty() ->
                        Optional.of("Only a host and a port are needed: " + https.address());
                case Endpoint.Https fine -> Optional.empty();
                case Endpoint.Unix unix -> Optional.of("Not a network address: " + address);
            };
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> portComplaint(String port) {
        return port.matches("\\d{1,5}")
                        && Integer.parseInt(port) >= 1
                        && Integer.parseInt(port) <= 65_535
                ? Optional.empty()
                : Optional.of("Not a port: " + port);
    }

    static Optional<String> requireNonEmpty(String text) {
        return text.isEmpty() ? Optional.of("An answer is needed") : Optional.empty();
    }

    /// Provides the host's defaults and the cluster access that the questions need.
    interface InitEnvironment {
        String hostName();

        /// Returns an address of this host that other servers may be able to reach.
        String address();

        /// Returns this host's IPv4 addresses except loopback. Those to which `host`, an IP address
        /// or DNS name, resolves come first.
        List<FanQuestions.InterfaceAddress> ipv4Addresses(String host);

        /// Returns the default parent directory of storage pools.
        String poolDirectory();

        /// Returns the storage drivers that work on this host.
        ///
        /// @param remote whether those of shared pools are wanted, or those of local ones
        List<String> storageDrivers(boolean remote);

        /// Returns the default size of a pool's loop file in GiB.
        long usualLoopSize();

        /// Returns whether this host has a network interface of the given name, and whether it is a
        /// bridge.
        InterfaceKind interfaceKind(String name);

        /// Uses a join token to add this server's certificate to the cluster's trust store.
        ///
        /// @throws dev.pileus.cli.base.CommandException if the cluster rejects the token
        Invitation redeem(JoinToken token);

        /// The result of looking up a host interface by name.
        enum InterfaceKind {
            MISSING,
            BRIDGE,
            OTHER
        }

        /// The result of redeeming a join token.
        ///
        /// @param form the member-specific configuration keys that the joining member must provide
        record Invitation(TargetMember target, List<MemberConfigKey> form) {
            public Invitation {
                form = List.copyOf(form);
            }
        }
    }
}
