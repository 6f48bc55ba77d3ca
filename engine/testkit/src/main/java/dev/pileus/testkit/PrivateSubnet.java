package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/// The network of a cluster whose members have namespaces of their own: a bridge on the host with
/// the subnet `10.231.N.0/24`, from which the host forwards nothing. Thread-safe.
final class PrivateSubnet {
    private static final Path LINKS = Path.of("/sys/class/net");
    private static final String BRIDGE = "pileus-net";
    private static final int SUBNETS = 250;
    private static final int FIRST_MEMBER = 11;

    private final Path root;
    private final int number;
    private final Map<String, MemberNamespace> members = new HashMap<>();

    private PrivateSubnet(Path root, int number) {
        this.root = root;
        this.number = number;
    }

    /// Creates the bridge of the first free subnet. The bridge's name contains the subnet's number,
    /// and link names are unique, so no two clusters get the same subnet. The cluster's directory
    /// becomes a shared mount: the host then sees what the members mount below it.
    static PrivateSubnet create(Path root) {
        var errors = "";
        for (int number = 1; number <= SUBNETS; number++) {
            var name = BRIDGE + number;
            var added =
                    Command.of("ip", "link", "add", name, "address", mac(root), "type", "bridge")
                            .run();
            if (added.exitCode() == 0) {
                var subnet = new PrivateSubnet(root, number);
                subnet.bringUp();
                return subnet;
            }
            errors = added.errors();
            if (!errors.contains("File exists")) {
                break;
            }
        }
        throw new IllegalStateException("Cannot create a bridge for the members: " + errors);
    }

    private void bringUp() {
        var script =
                """
                echo 0 >"/proc/sys/net/ipv4/conf/$1/forwarding"
                [ ! -d /proc/sys/net/ipv6 ] || echo 1 >"/proc/sys/net/ipv6/conf/$1/disable_ipv6"
                ip address add "$2/24" dev "$1"
                ip link set "$1" up
                mount --bind "$3" "$3"
                mount --make-private "$3"
                mount --make-shared "$3"
                """;
        Command.of("sh", "-ec", script, "sh", bridge(), hostAddress(), root.toString())
                .in(Map.of("PATH", ProgramPaths.PATH))
                .output();
    }

    String bridge() {
        return BRIDGE + number;
    }

    String hostAddress() {
        return address(1);
    }

    String cidr() {
        return address(0) + "/24";
    }

    private String address(int host) {
        return "10.231.%d.%d".formatted(number, host);
    }

    /// Returns a member's namespace, and creates it at the first call.
    synchronized MemberNamespace namespaceOf(String member) {
        int host = FIRST_MEMBER + members.size();
        var port = "pileus%dm%d".formatted(number, host);
        return members.computeIfAbsent(
                member, _ -> MemberNamespace.create(root, this, port, address(host)));
    }

    /// Removes a cluster's bridge and the shared mount of its directory, if [#create] made them.
    /// Call it after the cluster's processes have ended, which ends their namespaces.
    static void erase(Path root) {
        try (var bridges = Files.newDirectoryStream(LINKS, BRIDGE + "*")) {
            for (var bridge : bridges) {
                if (belongsTo(root, bridge)) {
                    Command.of("umount", "--lazy", root.toString()).run();
                    deleteWithPorts(bridge);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot remove the bridge of " + root, e);
        }
    }

    private static boolean belongsTo(Path root, Path bridge) {
        try {
            return Files.readString(bridge.resolve("address")).strip().equals(mac(root));
        } catch (IOException deletedByItsOwner) {
            return false;
        }
    }

    /// Deletes a bridge and, before it, its veth ports. The kernel would delete the ports only some
    /// time after their namespace has ended, when the next cluster may need their names.
    private static void deleteWithPorts(Path bridge) throws IOException {
        try (var ports = Files.newDirectoryStream(bridge.resolve("brif"))) {
            for (var port : ports) {
                Command.of("ip", "link", "delete", port.getFileName().toString()).run();
            }
        }
        Command.of("ip", "link", "delete", bridge.getFileName().toString()).output();
    }

    /// Returns the MAC address that marks a cluster's bridge: a hash of the directory's path.
    private static String mac(Path root) {
        var unique = ByteBuffer.allocate(4).putInt(root.toString().hashCode()).array();
        return "02:70:" + HexFormat.ofDelimiter(":").formatHex(unique);
    }
}
