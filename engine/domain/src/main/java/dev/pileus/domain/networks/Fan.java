package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.base.Subnet;
import dev.pileus.domain.options.ValueRule;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/// The address plan of a bridge in fan mode, which is that of LXD: the host part of a member's
/// address in the underlay selects its /24 in the overlay.
public record Fan(Subnet underlay, Subnet overlay) {
    public static final String MODE = "bridge.mode";
    public static final String UNDERLAY = "fan.underlay_subnet";
    public static final String OVERLAY = "fan.overlay_subnet";

    private static final String DEFAULT_OVERLAY = "240.0.0.0/8";

    /// The prefix length of a member's subnet, in bits.
    private static final int MEMBER_LENGTH = 24;

    /// Validates the sizes of the underlay and overlay subnets.
    ///
    /// @throws ApiException 400 if a prefix length is unsupported, the subnets overlap, or the
    ///   overlay has no /24 for each address of the underlay
    public Fan {
        if (!isUnderlaySize(underlay)) {
            throw new ApiException(400, "Only /16 or /24 underlays are supported at this time");
        }
        if (overlay.length() != 8 && overlay.length() != 16) {
            throw new ApiException(400, "Only /8 or /16 overlays are supported at this time");
        }
        if (overlay.length() + underlay.hostBits() > MEMBER_LENGTH) {
            throw new ApiException(
                    400, "Underlay or overlay networks too large to accommodate the FAN");
        }
        if (overlay.overlaps(underlay)) {
            throw new ApiException(
                    400,
                    "The fan overlay %s overlaps its underlay %s".formatted(overlay, underlay));
        }
    }

    public static boolean isFan(Map<String, String> config) {
        return "fan".equals(config.get(MODE));
    }

    /// Returns the fan address plan for a network's configuration, in which an underlay of `auto`
    /// must already have been resolved.
    ///
    /// @throws ApiException 400 if the underlay or overlay subnet is invalid
    public static Fan of(Map<String, String> config) {
        return new Fan(network(config.getOrDefault(UNDERLAY, "")), network(overlayOf(config)));
    }

    static String overlayOf(Map<String, String> config) {
        var overlay = config.getOrDefault(OVERLAY, "");
        return overlay.isEmpty() ? DEFAULT_OVERLAY : overlay;
    }

    /// Returns the subnet of the member that has this address in the underlay.
    public Subnet subnet(String member) {
        long host = underlay.offsetOf(InetAddress.ofLiteral(member)).longValue();
        var first = overlay.addressAt(host << (overlay.hostBits() - underlay.hostBits()));
        return new Subnet(InetAddress.ofLiteral(first), MEMBER_LENGTH);
    }

    /// Returns the VXLAN network identifier.
    public int vni() {
        return ByteBuffer.wrap(overlay.address().getAddress()).getInt() >>> Byte.SIZE;
    }

    /// Returns the subnet of an IPv4 address in CIDR notation.
    ///
    /// @throws ApiException 400 for any other text
    public static Subnet network(String cidr) {
        return parse(cidr)
                .orElseThrow(
                        () -> new ApiException(400, "Not an IPv4 network \"%s\"".formatted(cidr)));
    }

    /// Returns the rule for an IPv4 subnet in CIDR notation without host bits.
    public static ValueRule networkRule() {
        return value ->
                isNetwork(value)
                        ? Optional.empty()
                        : Optional.of("Not an IPv4 network address \"%s\"".formatted(value));
    }

    static boolean isNetwork(String cidr) {
        return parse(cidr).map(Subnet::toString).equals(Optional.of(cidr));
    }

    static boolean isUnderlaySize(Subnet subnet) {
        return subnet.length() == 16 || subnet.length() == 24;
    }

    private static Optional<Subnet> parse(String cidr) {
        return Subnet.parse(cidr)
                .filter(one -> one.isIpv4() && one.length() > 0)
                .map(Subnet::network);
    }
}
