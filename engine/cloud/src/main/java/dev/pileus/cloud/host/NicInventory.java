package dev.pileus.cloud.host;

import dev.pileus.api.Json;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.HostReport.Nic;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Lists the network interfaces, without the loopback and the host's ends of instances' NICs.
final class NicInventory {
    private final Programs programs;
    private final SystemFiles files;

    NicInventory(Programs programs, SystemFiles files) {
        this.programs = programs;
        this.files = files;
    }

    List<Nic> report() {
        var json = programs.output("ip", "-json", "-details", "address", "show");
        try {
            return Json.mapper()
                    .readTree(json)
                    .valueStream()
                    .filter(link -> !hasFlag(link, "LOOPBACK") && !isOfInstance(link))
                    .map(link ->
                            new Nic(
                                    name(link),
                                    addresses(link),
                                    link.path("mtu").asInt(0),
                                    obstacle(link)))
                    .toList();
        } catch (JacksonException e) {
            throw new CloudException(Notice.error("host.output", "ip"), e);
        }
    }

    /// Returns whether a link is the host's end of an instance NIC. Also requires the `veth` or
    /// `tap` prefix that the daemons give, since a server in a container has a veth itself.
    private static boolean isOfInstance(JsonNode link) {
        return List.of("veth", "tun").contains(link.at("/linkinfo/info_kind").asString(""))
                && name(link).matches("(veth|tap).*")
                && addresses(link).isEmpty();
    }

    /// Returns a link's addresses in CIDR form, without link-local and temporary ones and those
    /// that failed duplicate address detection.
    private static List<String> addresses(JsonNode link) {
        return link.path("addr_info")
                .valueStream()
                .filter(one -> !one.has("temporary") && !one.has("dadfailed"))
                .filter(one -> one.has("local"))
                .map(one -> one.path("local").asString() + "/" + one.path("prefixlen").asInt(0))
                .filter(address -> !address.matches("(169\\.254\\.|fe[89ab].:).*"))
                .toList();
    }

    private Optional<Notice> obstacle(JsonNode link) {
        var name = name(link);
        var master = link.path("master").asString("");
        if (!master.isEmpty()) {
            return Optional.of(
                    switch (link.at("/linkinfo/info_slave_kind").asString("")) {
                        case "bridge" -> Notice.error("host.nic.bridgePort", master);
                        case "bond" -> Notice.error("host.nic.bondPort", master);
                        default -> Notice.error("host.nic.port", master);
                    });
        }
        if (files.exists("/sys/class/net/" + name + "/phy80211")) {
            return Optional.of(Notice.error("host.nic.wireless"));
        }
        if (!link.path("link_type").asString("").equals("ether")) {
            return Optional.of(Notice.error("host.nic.notEthernet"));
        }
        if (!hasFlag(link, "UP")) {
            return Optional.of(Notice.error("host.nic.down", name));
        }
        return hasFlag(link, "LOWER_UP")
                ? Optional.empty()
                : Optional.of(Notice.error("host.nic.noCarrier"));
    }

    private static String name(JsonNode link) {
        return link.path("ifname").asString("");
    }

    private static boolean hasFlag(JsonNode link, String flag) {
        return link.path("flags").valueStream().anyMatch(one -> one.asString().equals(flag));
    }
}
