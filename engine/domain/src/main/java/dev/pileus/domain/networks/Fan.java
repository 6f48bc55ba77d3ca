package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.domain.options.ValueRule;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The address plan of a bridge in fan mode, which is that of LXD: the host part of a member's
/// address in the underlay selects its /24 in the overlay.
public record Fan(Prefix underlay, Prefix overlay) {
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
        if (!underlay.isUnderlaySize()) {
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
        return new Fan(Prefix.of(config.getOrDefault(UNDERLAY, "")), Prefix.of(overlayOf(config)));
    }

    static String overlayOf(Map<String, String> config) {
        var overlay = config.getOrDefault(OVERLAY, "");
        return overlay.isEmpty() ? DEFAULT_OVERLAY : overlay;
    }

    /// Returns the subnet of the member that has this address in the underlay.
    public Prefix subnet(String member) {
        var host = number(member) - underlay.first();
        return new Prefix(
                overlay.first() | (host << (overlay.hostBits() - underlay.hostBits())),
                MEMBER_LENGTH);
    }

    /// Returns the VXLAN network identifier.
    public int vni() {
        return overlay.first() >>> Byte.SIZE;
    }

    private static int number(String address) {
        return ByteBuffer.wrap(InetAddress.ofLiteral(address).getAddress()).getInt();
    }

    /// An IPv4 subnet.
    ///
    /// @param first its lowest address; host bits are cleared
    /// @param length in bits
    public record Prefix(int first, int length) {
        private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
        private static final Pattern CIDR =
                Pattern.compile("(" + BYTE + "\\.){3}" + BYTE + "/(3[0-2]|[12]\\d|[1-9])");

        public Prefix {
            first &= -1 << (Integer.SIZE - length);
        }

        /// Returns the subnet of an address in CIDR notation.
        ///
        /// @throws ApiException 400 for any other text
        public static Prefix of(String cidr) {
            if (!CIDR.matcher(cidr).matches()) {
                throw new ApiException(400, "Not an IPv4 network \"%s\"".formatted(cidr));
            }
            var parts = cidr.split("/", 2);
            return new Prefix(number(parts[0]), Integer.parseInt(parts[1]));
        }

        /// Returns the rule for a subnet in CIDR notation without host bits.
        public static ValueRule rule() {
            return value ->
                    isValid(value)
                            ? Optional.empty()
                            : Optional.of("Not an IPv4 network address \"%s\"".formatted(value));
        }

        static boolean isValid(String cidr) {
            return CIDR.matcher(cidr).matches() && of(cidr).toString().equals(cidr);
        }

        /// Returns the IPv4 address at an offset from the subnet's lowest address.
        public String address(int offset) {
            var number = first + offset;
            return (number >>> 24)
                    + "."
                    + ((number >>> 16) & 255)
                    + "."
                    + ((number >>> 8) & 255)
                    + "."
                    + (number & 255);
        }

        public boolean contains(String address) {
            return equals(new Prefix(number(address), length));
        }

        boolean overlaps(Prefix other) {
            return contains(other.address(0)) || other.contains(address(0));
        }

        boolean isUnderlaySize() {
            return length == 16 || length == 24;
        }

        private int hostBits() {
            return Integer.SIZE - length;
        }

        @Override
        public String toString() {
            return address(0) + "/" + length;
        }
    }
}
