package dev.pileus.domain.proxies;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A device that listens on one side, the host or the instance, and connects on the other.
///
/// @param listensInside whether it listens in the instance and connects on the host
/// @param access applies if it listens on a Unix socket
public record ProxyDevice(
        String name,
        ProxyAddress listen,
        ProxyAddress connect,
        boolean listensInside,
        SocketAccess access) {
    /// The rule for a proxy device's `bind` key; `container` and `guest` are older names for
    /// `instance`.
    private static final ValueRule BIND = ValueRule.oneOf("host", "instance", "container", "guest");

    /// The permission bits and owner of a proxy's listening Unix socket. The UID and GID are those
    /// of the listening side, host or instance.
    public record SocketAccess(int mode, long uid, long gid) {}

    /// Reads and validates the keys of a device.
    ///
    /// @throws ApiException 400
    public static ProxyDevice of(String name, Map<String, String> device) {
        var keys = Options.present(device);
        for (var key : List.of("nat", "proxy_protocol")) {
            if (Flags.isOn(value(keys, key, "false", ValueRule.bool()))) {
                throw new ApiException(
                        400, "Device option \"%s\" is not supported by this server".formatted(key));
            }
        }
        var listen = address(keys, "listen");
        var connect = address(keys, "connect");
        requireMatching(listen, connect);
        if (!(listen instanceof ProxyAddress.SocketPath)
                && Stream.of("uid", "gid", "mode").anyMatch(keys::containsKey)) {
            throw new ApiException(
                    400,
                    "Only a proxy device that listens on a Unix socket can have uid, gid or mode");
        }
        var access =
                new SocketAccess(
                        Integer.parseInt(value(keys, "mode", "0644", ValueRule.mode()), 8),
                        Long.parseLong(value(keys, "uid", "0", ValueRule.count())),
                        Long.parseLong(value(keys, "gid", "0", ValueRule.count())));
        return new ProxyDevice(
                name, listen, connect, !value(keys, "bind", "host", BIND).equals("host"), access);
    }

    private static void requireMatching(ProxyAddress listen, ProxyAddress connect) {
        if (listen.isUdp() != connect.isUdp()) {
            throw new ApiException(
                    400,
                    "Proxying between UDP and another protocol is not supported by this server");
        }
        if (connect.count() != 1 && connect.count() != listen.count()) {
            throw new ApiException(
                    400, "Mismatch between listen port(s) and connect port(s) count");
        }
        if (listen instanceof ProxyAddress.Ports ports
                && Set.copyOf(ports.numbers()).size() != ports.count()) {
            throw invalid("listen", "A port is named twice");
        }
    }

    private static ProxyAddress address(Map<String, String> keys, String key) {
        var text = keys.get(key);
        if (text == null) {
            throw invalid(key, "Required value");
        }
        try {
            return ProxyAddress.parse(text);
        } catch (ApiException e) {
            throw invalid(key, e.text());
        }
    }

    private static String value(
            Map<String, String> keys, String key, String usual, ValueRule rule) {
        var value = keys.getOrDefault(key, usual);
        rule.complaint(value)
                .ifPresent(complaint -> {
                    throw invalid(key, complaint);
                });
        return value;
    }

    private static ApiException invalid(String key, String why) {
        return new ApiException(
                400, "Invalid value for device option \"%s\": %s".formatted(key, why));
    }
}
