package dev.pileus.runtime.network.bridge;

import dev.pileus.base.IpLiterals;
import dev.pileus.domain.networks.ForwardRule;
import dev.pileus.domain.networks.LocalNetwork;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders the nftables chains of a bridge's forwards.
final class ForwardChains {
    private ForwardChains() {}

    /// Returns the NAT chains for a network's forwards; empty if there are no rules. Their source
    /// NAT has priority over that of [BridgeFirewall], since only the first match applies.
    static String render(LocalNetwork network, List<ForwardRule> rules) {
        if (rules.isEmpty()) {
            return "";
        }
        var sources =
                Stream.concat(
                        rules.stream().map(rule -> masquerade(network, rule.listen())).distinct(),
                        rules.stream().filter(ForwardRule::snat).map(ForwardChains::snat));
        return """
          chain targets {
        %s  }
          chain arriving {
            type nat hook prerouting priority -100; policy accept;
            jump targets
          }
          chain from_host {
            type nat hook output priority -100; policy accept;
            jump targets
          }
          chain leaving {
            type nat hook postrouting priority 99; policy accept;
        %s  }
        """
                .formatted(lines(rules.stream().map(ForwardChains::dnat)), lines(sources));
    }

    private static String lines(Stream<String> rules) {
        return rules.map(rule -> "    " + rule + "\n").collect(Collectors.joining());
    }

    private static String dnat(ForwardRule rule) {
        var family = family(rule.listen());
        var match = "%s daddr %s".formatted(family, IpLiterals.text(rule.listen()));
        var action = "dnat %s to %s".formatted(family, withoutPort(rule.target()));
        if (rule.isDefault()) {
            return match + " " + action;
        }
        return translation(
                match, rule.protocol() + " dport", action, rule.listenPorts(), rule.targetPorts());
    }

    private static String snat(ForwardRule rule) {
        var family = family(rule.listen());
        return translation(
                "%s saddr %s".formatted(family, IpLiterals.text(rule.target())),
                rule.protocol() + " sport",
                "snat %s to %s".formatted(family, withoutPort(rule.listen())),
                rule.targetPorts(),
                rule.listenPorts());
    }

    /// Returns one NAT rule for all ports of one port specification of a forward, which the kernel
    /// looks up in a set or map.
    ///
    /// @param field the port that is matched, such as `tcp dport`
    private static String translation(
            String match, String field, String action, List<Integer> from, List<Integer> to) {
        var rule = "%s %s { %s } %s".formatted(match, field, ranges(from), action);
        if (from.equals(to)) {
            return rule;
        }
        var pairs = new LinkedHashMap<Integer, Integer>();
        for (var i = 0; i < from.size(); i++) {
            pairs.putIfAbsent(from.get(i), to.get(i));
        }
        if (pairs.values().stream().distinct().count() == 1) {
            return rule + ":" + to.getFirst();
        }
        return pairs.entrySet().stream()
                .map(pair -> pair.getKey() + " : " + pair.getValue())
                .collect(Collectors.joining(", ", "%s : %s map { ".formatted(rule, field), " }"));
    }

    /// Returns the masquerade rule that lets instances use the forwards of their own network: the
    /// target must answer through the host, not across the bridge.
    private static String masquerade(LocalNetwork network, InetAddress listen) {
        var subnet =
                network.setting(listen instanceof Inet6Address ? "ipv6.address" : "ipv4.address");
        return "%1$s saddr %2$s ct status dnat ct original %1$s daddr %3$s masquerade"
                .formatted(family(listen), subnet, IpLiterals.text(listen));
    }

    private static String ranges(List<Integer> ports) {
        var sorted = ports.stream().mapToInt(Integer::intValue).sorted().distinct().toArray();
        var ranges = new ArrayList<String>();
        var start = 0;
        for (var i = 0; i < sorted.length; i++) {
            if (i + 1 == sorted.length || sorted[i + 1] != sorted[i] + 1) {
                ranges.add(start == i ? "" + sorted[i] : sorted[start] + "-" + sorted[i]);
                start = i + 1;
            }
        }
        return String.join(", ", ranges);
    }

    private static String family(InetAddress address) {
        return address instanceof Inet6Address ? "ip6" : "ip";
    }

    private static String withoutPort(InetAddress address) {
        var text = IpLiterals.text(address);
        return address instanceof Inet6Address ? "[" + text + "]" : text;
    }

    static NftTable table(String network) {
        return new NftTable(network, "pileus-forwards_" + network, "");
    }
}
