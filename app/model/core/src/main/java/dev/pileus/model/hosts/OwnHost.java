package dev.pileus.model.hosts;

import dev.pileus.api.Instance;
import dev.pileus.client.HostAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The computer on which the console runs, which may itself be an instance of the cluster.
///
/// @param addresses the MAC addresses of its interfaces, in lower case
public record OwnHost(Set<String> addresses) {
    private static final Logger LOG = LoggerFactory.getLogger(OwnHost.class);

    public static OwnHost read() {
        var addresses = new HashSet<String>();
        try {
            for (var link : NetworkInterface.networkInterfaces().toList()) {
                var address = link.getHardwareAddress();
                if (address != null) {
                    addresses.add(HexFormat.ofDelimiter(":").formatHex(address));
                }
            }
        } catch (SocketException unread) {
            LOG.debug("Cannot list the network interfaces", unread);
        }
        return new OwnHost(addresses);
    }

    /// Returns whether a member's address is one of this computer, as in the sandbox.
    public static boolean has(HostAddress member) {
        try {
            var address = InetAddress.getByName(member.host());
            return address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException unresolved) {
            return false;
        }
    }

    /// Returns whether the console runs in an instance. A pause or a stop of that would also end
    /// the console's work.
    public boolean isInside(Instance instance) {
        return instance.expandedDevices().entrySet().stream()
                .filter(device -> "nic".equals(device.getValue().get("type")))
                .map(nic ->
                        nic.getValue()
                                .getOrDefault(
                                        "hwaddr",
                                        instance.setting("volatile." + nic.getKey() + ".hwaddr")))
                .anyMatch(address -> addresses.contains(address.toLowerCase(Locale.ROOT)));
    }
}
