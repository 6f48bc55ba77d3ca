package dev.pileus.cli.init;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.api.JoinToken;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.Dialogue;
import dev.pileus.cli.init.ClusterSetup.TargetMember;
import dev.pileus.cli.init.FanQuestions.InterfaceAddress;
import dev.pileus.cli.init.Interview.InitEnvironment;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterviewTest {
    private final StringWriter said = new StringWriter();
    private List<String> local = List.of("dir");
    private List<String> shared = List.of();
    private InterfaceAddress own = new InterfaceAddress("10.0.0.2", 24, false);

    @Test
    void takesTheUsualAnswers() {
        var preseed = ask("", "", "", "", "", "", "", "", "", "");
        assertThat(said)
                .hasToString(
                        "Would you like to use clustering? (yes/no) [default=no]: "
                                + "Do you want to configure a new storage pool? (yes/no) [default=yes]: "
                                + "Name of the new storage pool [default=default]: "
                                + "Where should this storage pool store its data? [default=/srv/storage-pools/default]: "
                                + "Would you like to create a new local network bridge? (yes/no) [default=yes]: "
                                + "What should the new bridge be called? [default=pileusbr0]: "
                                + "What IPv4 address should be used? (CIDR subnet notation, “auto” or “none”) [default=auto]: "
                                + "What IPv6 address should be used? (CIDR subnet notation, “auto” or “none”) [default=auto]: "
                                + "Would you like the server to be available over the network? (yes/no) [default=no]: "
                                + "Would you like stale cached images to be updated automatically? (yes/no) [default=yes]: ");
        assertThat(preseed.cluster()).isNull();
        assertThat(preseed.config()).isEmpty();
        assertThat(preseed.storagePools())
                .containsExactly(new Preseed.PoolSeed("default", "dir", "", Map.of()));
        assertThat(preseed.profiles().getFirst().devices()).containsOnlyKeys("root", "eth0");
    }

    @Test
    void beginsACluster() {
        var preseed = ask("yes", "127.0.0.1:9663", "no", "b1", "yes", "/data", "no", "no");
        assertThat(preseed.cluster()).isEqualTo(Preseed.ClusterSeed.first("b1"));
        assertThat(preseed.config())
                .containsOnly(
                        entry("core.https_address", "127.0.0.1:9663"),
                        entry("images.auto_update_interval", "0"));
        assertThat(preseed.storagePools())
                .containsExactly(
                        new Preseed.PoolSeed("local", "dir", "", Map.of("source", "/data")));
    }

    @Test
    void offersTheHostsDriversAndTheFan() {
        local = List.of("dir", "btrfs");
        shared = List.of("ceph", "cephfs");

        var preseed =
                ask(
                        "yes",
                        "",
                        "no",
                        "",
                        "",
                        "zfs",
                        "",
                        "",
                        "",
                        "0",
                        "20",
                        "yes",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "10.0.0.0/8",
                        "",
                        "");

        assertThat(said.toString())
                .contains(
                        "(btrfs, dir) [default=btrfs]",
                        "Choose one of: btrfs, dir",
                        "[default=12GiB]",
                        "Not a whole number of GiB: 0",
                        "/16 or /24");
        assertThat(preseed.storagePools())
                .containsExactly(
                        new Preseed.PoolSeed("local", "btrfs", "", Map.of("size", "20GiB")),
                        new Preseed.PoolSeed(
                                "remote",
                                "ceph",
                                "",
                                Map.of(
                                        "ceph.cluster_name",
                                        "ceph",
                                        "ceph.osd.pool_name",
                                        "pileus",
                                        "ceph.osd.pg_num",
                                        "32")));
        assertThat(preseed.networks().getFirst().config())
                .isEqualTo(Map.of("bridge.mode", "fan", "fan.underlay_subnet", "10.0.0.0/24"));
        assertThat(preseed.profiles().getFirst().devices().get("root"))
                .containsEntry("pool", "remote");
    }

    @ParameterizedTest
    @CsvSource({"8, 10.1.0.0/16", "22, 10.1.0.0/16", "24, 10.1.2.0/24", "28, 10.1.2.0/24"})
    void offersTheSubnetOfTheChosenAddressAsTheUnderlay(int length, String underlay) {
        own = new InterfaceAddress("10.1.2.3", length, false);

        var preseed = ask("yes", "10.1.2.3", "no", "", "no", "no", "yes", "", "");

        assertThat(preseed.networks().getFirst().config()).containsValue(underlay);
    }

    @Test
    void asksAgainForAnUnderlayThatWouldFail() {
        ask("yes", "", "no", "", "no", "no", "", "auto", "10.9.0.0/16", "10.0.0.2/24", "", "");

        assertThat(said.toString())
                .contains(
                        "needs a default gateway",
                        "no address in 10.9.0.0/16",
                        "its subnet is 10.0.0.0/24");
    }

    @Test
    void takesAutoOnAHostWithAGateway() {
        own = new InterfaceAddress("10.0.0.2", 24, true);

        var preseed = ask("yes", "", "no", "", "no", "no", "", "auto", "");

        assertThat(preseed.networks().getFirst().config()).containsValue("auto");
    }

    @Test
    void takesADiskAndAnInterfaceOfEachMember() {
        local = List.of("dir", "lvm");
        shared = List.of("cephfs");

        var preseed =
                ask(
                        "yes",
                        "",
                        "no",
                        "",
                        "",
                        "lvm",
                        "",
                        "yes",
                        "",
                        "/dev/sdb",
                        "yes",
                        "fs/pileus",
                        "yes",
                        "eno1",
                        "",
                        "");

        assertThat(preseed.storagePools())
                .map(Preseed.PoolSeed::config)
                .containsExactly(Map.of("source", "/dev/sdb"), Map.of("source", "fs/pileus"));
        assertThat(preseed.networks())
                .containsExactly(
                        new Preseed.NetworkSeed(
                                "pileusnet0", "macvlan", "", "", Map.of("parent", "eno1")));
        assertThat(preseed.profiles().getFirst().devices().get("root"))
                .containsEntry("pool", "local");
    }

    @Test
    void asksAgainWhatMakesNoSense() {
        ask("maybe", "yes", "0.0.0.0", "https://x y", "", "no", "", "no", "yes", "nope", "br0", "");
        assertThat(said.toString())
                .contains("Please answer yes or no")
                .contains("no wildcard")
                .contains("The requested interface doesn't exist. Please choose another one.");
    }

    @Test
    void joinsWithAToken() {
        var preseed = ask("yes", "10.0.0.2", "yes", "garbage", token(), "yes", "/data");
        assertThat(said.toString())
                .contains("Invalid join token: ")
                .contains(
                        "All existing data is lost when joining a cluster, continue? (yes/no) [default=no] ")
                .contains("Choose \"source\" property for storage pool \"default\": ");
        var cluster = requireNonNull(preseed.cluster());
        assertThat(cluster.serverName()).isEqualTo("m2");
        assertThat(cluster.serverAddress()).isEqualTo("10.0.0.2:8443");
        assertThat(cluster.clusterAddress()).isEqualTo("10.0.0.1:8443");
        assertThat(cluster.clusterToken()).isEmpty();
        assertThat(cluster.memberConfig().getFirst().value()).isEqualTo("/data");
        assertThat(preseed.hasObjects()).isFalse();
    }

    @Test
    void leavesEverythingWhenDataShallNotBeLost() {
        assertThatThrownBy(() -> ask("yes", "", "yes", token(), "no"))
                .isInstanceOf(CommandException.class)
                .hasMessage("User aborted configuration");
    }

    @Test
    void endsWithItsAnswers() {
        assertThatThrownBy(() -> ask("yes"))
                .isInstanceOf(CommandException.class)
                .hasMessage("the answers have ended before the questions");
    }

    private static String token() {
        return new JoinToken("m2", "abcd", List.of("10.0.0.1:8443"), "secret", Instant.EPOCH)
                .encode();
    }

    private Preseed ask(String... answers) {
        var in =
                new BufferedReader(
                        new StringReader(
                                answers.length == 0 ? "" : String.join("\n", answers) + "\n"));
        return new Interview(new Dialogue(in, new PrintWriter(said)), new Somewhere()).ask();
    }

    private final class Somewhere implements InitEnvironment {
        @Override
        public List<String> storageDrivers(boolean remote) {
            return remote ? shared : local;
        }

        @Override
        public long usualLoopSize() {
            return 12;
        }

        @Override
        public String hostName() {
            return "box";
        }

        @Override
        public String address() {
            return "10.0.0.2";
        }

        @Override
        public List<InterfaceAddress> ipv4Addresses(String host) {
            return List.of(own);
        }

        @Override
        public String poolDirectory() {
            return "/srv/storage-pools";
        }

        @Override
        public InterfaceKind interfaceKind(String name) {
            return switch (name) {
                case "br0" -> InterfaceKind.BRIDGE;
                case "eno1" -> InterfaceKind.OTHER;
                default -> InterfaceKind.MISSING;
            };
        }

        @Override
        public Invitation redeem(JoinToken token) {
            return new Invitation(
                    new TargetMember(token.addresses().getFirst(), "PEM"),
                    List.of(new MemberConfigKey("storage-pool", "default", "source", "", "")));
        }
    }
}
