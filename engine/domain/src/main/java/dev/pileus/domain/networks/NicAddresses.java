package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionsService;
import dev.pileus.domain.networks.BridgeAddresses.Family;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Map;

/// Validates a NIC against its managed network: the network is created, and it can lease the NIC's
/// `ipv4.address` and `ipv6.address`.
public final class NicAddresses {
    /// The prefix (OUI) of generated MAC addresses.
    public static final String GENERATED_PREFIX = "10:66:6a";

    private NicAddresses() {}

    /// Returns the managed network or the bridge that a NIC is attached to; empty for other NICs.
    public static String bridge(Map<String, String> nic) {
        var parent = "bridged".equals(nic.get("nictype")) ? nic.getOrDefault("parent", "") : "";
        return nic.getOrDefault("network", parent);
    }

    /// Returns the NIC's IP address under a key such as `ipv4.address`, in a canonical form for
    /// comparisons; empty if it has no valid one.
    public static String address(Map<String, String> nic, String key) {
        return IpLiterals.parse(nic.getOrDefault(key, ""))
                .map(InetAddress::getHostAddress)
                .orElse("");
    }

    /// Rejects a NIC that its network cannot serve.
    ///
    /// @throws ApiException 400
    public static void check(Reader reader, String project, Map<String, String> nic) {
        var owner = Projects.owner(reader, project, Feature.NETWORKS);
        var network =
                DefinitionsService.find(
                        reader,
                        NetworkKind.TABLES,
                        Scope.project(owner.id(), owner.name()),
                        bridge(nic));
        if (network.filter(found -> found.stage() != DefinitionStage.CREATED).isPresent()) {
            throw refused("Specified network is not fully created");
        }
        for (var family : Family.values()) {
            var key = family.key("address");
            var value = nic.getOrDefault(key, "");
            if (value.equals("none")) {
                throw refused("\"%s=none\" is not supported by this server".formatted(key));
            }
            if (!value.isEmpty()) {
                var address =
                        IpLiterals.parse(value)
                                .filter(found ->
                                        (found instanceof Inet6Address) == (family == Family.IPV6))
                                .orElseThrow(() ->
                                        refused(
                                                "Invalid value for device option \"%s\": \"%s\""
                                                        .formatted(key, value)));
                check(
                        network.orElseThrow(() ->
                                refused(
                                        "Device option \"%s\" needs a managed network"
                                                .formatted(key))),
                        family,
                        value,
                        address);
            }
        }
    }

    private static void check(
            Definition network, Family family, String value, InetAddress address) {
        var config = network.config();
        var key = family.key("address");
        if (!network.type().equals(NetworkKind.BRIDGE)) {
            throw refused(
                    "Cannot specify \"%s\" on network \"%s\" of type %s, which assigns no addresses"
                            .formatted(key, network.name(), network.type()));
        }
        if (Fan.isFan(config)) {
            throw refused(
                    "Cannot specify \"%s\" on the fan \"%s\", whose addresses depend on the member"
                            .formatted(key, network.name()));
        }
        var cidr = config.getOrDefault(key, "");
        if (!family.isCidr(cidr) || !Flags.isOn(config.getOrDefault(family.key("dhcp"), "true"))) {
            throw refused(
                    "Cannot specify \"%s\" when DHCP is disabled on network \"%s\""
                            .formatted(key, network.name()));
        }
        if (family == Family.IPV6 && !Flags.isOn(config.getOrDefault("ipv6.dhcp.stateful", ""))) {
            throw refused(
                    "Cannot specify \"%s\" when \"ipv6.dhcp.stateful\" is disabled on network \"%s\""
                            .formatted(key, network.name()));
        }
        var subnet = Subnet.of(cidr);
        if (!subnet.hasHost(address)) {
            throw refused(
                    "Device IP address \"%s\" not within network \"%s\" subnet"
                            .formatted(value, network.name()));
        }
        if (subnet.address().equals(address)) {
            throw refused(
                    "IP address \"%s\" is the address of network \"%s\" itself"
                            .formatted(value, network.name()));
        }
    }

    private static ApiException refused(String text) {
        return new ApiException(400, text);
    }
}
