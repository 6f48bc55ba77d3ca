package dev.pileus.runtime.network.bridge;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.runtime.HostProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Tries the keys of a bridge without changing the host.
final class BridgeTrial {
    private static final Duration DNSMASQ_TIMEOUT = Duration.ofSeconds(20);

    /// Subnets that stand in for those that the server has yet to choose.
    private static final Map<String, String> PLACEHOLDERS =
            Map.of("ipv4.address", "192.0.2.1/24", "ipv6.address", "2001:db8::1/64");

    private BridgeTrial() {}

    /// Returns why the bridge would not come up; empty if nothing speaks against it.
    ///
    /// @param folder the directory of the network's files, which need not exist
    static Optional<String> complaint(LocalNetwork network, Path folder) {
        var config = new HashMap<>(network.config());
        PLACEHOLDERS.forEach((key, subnet) -> {
            if (config.getOrDefault(key, "auto").equals("auto")) {
                config.put(key, subnet);
            }
        });
        try {
            return askDnsmasq(BridgeSettings.of(new LocalNetwork(network.name(), config)), folder);
        } catch (ApiException e) {
            return Optional.of(e.text());
        } catch (InterruptedException e) {
            throw Interrupts.failure("The check of the network was interrupted");
        }
    }

    private static Optional<String> askDnsmasq(Bridge bridge, Path folder)
            throws InterruptedException {
        if (!bridge.serves() || HostProgram.find("dnsmasq").isEmpty()) {
            return Optional.empty();
        }
        var lines = DnsmasqConfig.lines(bridge, folder);
        var result =
                HostProgram.of("dnsmasq", "--test", "--conf-file=-")
                        .withInput(String.join("\n", lines) + "\n")
                        .run(DNSMASQ_TIMEOUT);
        if (result.succeeded()) {
            return Optional.empty();
        }
        // Quotes the line, since its number refers to a text that the user never sees.
        var reason = result.errors().strip();
        for (var i = 0; i < lines.size(); i++) {
            reason =
                    reason.replace(
                            "at line " + (i + 1) + " of stdin", "in \"" + lines.get(i) + "\"");
        }
        return Optional.of("Network \"%s\": %s".formatted(bridge.name(), reason));
    }
}
