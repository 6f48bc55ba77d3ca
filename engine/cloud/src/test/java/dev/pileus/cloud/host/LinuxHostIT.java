package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.Product;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.HostReport.Disk.State;
import dev.pileus.cloud.HostReport.Nic;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.InstalledPrograms;
import dev.pileus.cloud.os.Programs;
import dev.pileus.testkit.BareHosts;
import dev.pileus.testkit.PartitionedDisk;
import dev.pileus.testkit.RealHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real tools and a real kernel on a loop device of the test, and real daemons on a bare server.
@RealHosts
class LinuxHostIT {
    private final Programs programs = new InstalledPrograms();

    @Test
    void claimsALoopDeviceOnceAndOnlyAsItWasChosen(@TempDir Path root) throws IOException {
        try (var partitioned = PartitionedDisk.in(root.resolve("disk.img"))) {
            var loop = partitioned.device();
            var second = partitioned.partition(2);
            var host = hostWith(loop, root);
            host.begin(FakeMachine.spec("one"));
            var found = disk(host, loop);
            assertThat(found.reason().orElseThrow().text())
                    .isEqualTo("Has 2 partitions with data (ext4).");

            assertThatThrownBy(() -> host.claimDisk("one", DiskChoice.of(found, false)))
                    .hasMessageContaining("holds data");
            assertThat(disk(host, loop)).isEqualTo(found);

            assertThat(ExclusiveOpen.isRefused(loop)).isFalse();
            try (var _ = partitioned.mountPrivately()) {
                assertThat(ExclusiveOpen.isRefused(loop)).isTrue();
                assertThatThrownBy(() -> host.claimDisk("one", DiskChoice.of(found, true)))
                        .hasMessageContaining("is in use");
            }
            try (var _ = partitioned.openForWriting()) {
                assertThat(disk(host, loop).reason().orElseThrow().text())
                        .isEqualTo("In use by cat.");
                assertThatThrownBy(() -> host.claimDisk("one", DiskChoice.of(found, true)))
                        .hasMessageContaining("is in use");
            }

            programs.output("mkfs.ext4", "-qF", second);
            assertThatThrownBy(() -> host.claimDisk("one", DiskChoice.of(found, true)))
                    .hasMessageContaining("content has changed");

            var choice = DiskChoice.of(disk(host, loop), true);
            host.claimDisk("one", choice);
            assertThat(programs.output("wipefs", loop)).isEmpty();
            var offset = String.valueOf(129 << 20);
            assertThat(programs.run("blkid", "-p", "--offset", offset, loop).output()).isEmpty();

            Files.writeString(Path.of(loop), "bluestore block device\n");
            host.claimDisk("one", choice);
            assertThat(programs.output("wipefs", loop)).contains("ceph_bluestore");
            assertThat(disk(host, loop).state()).isEqualTo(State.CLAIMED);
        }
    }

    @Test
    void keepsAnEncryptedDiskWithoutASignature(@TempDir Path root) throws IOException {
        var ciphertext = new byte[4096];
        new Random(1).nextBytes(ciphertext);
        var image = Files.write(root.resolve("disk.img"), ciphertext).toString();
        programs.output("truncate", "--size=2G", image);
        var loop = programs.output("losetup", "--find", "--show", image).strip();
        try {
            var host = hostWith(loop, root);
            host.begin(FakeMachine.spec("one"));
            var found = disk(host, loop);

            assertThat(found.state()).isEqualTo(State.HOLDS_DATA);
            assertThat(found.reason().orElseThrow().text())
                    .isEqualTo("Holds encrypted or random data.");
            assertThatThrownBy(() -> host.claimDisk("one", DiskChoice.of(found, false)))
                    .hasMessageContaining("holds data");
            assertThat(head(loop)).isEqualTo(ciphertext);

            host.claimDisk("one", DiskChoice.of(found, true));
            assertThat(head(loop)).containsOnly(0);
        } finally {
            programs.output("losetup", "--detach", loop);
        }
    }

    private static byte[] head(String device) throws IOException {
        try (var stream = Files.newInputStream(Path.of(device))) {
            return stream.readNBytes(4096);
        }
    }

    @Test
    void readsWhatTheEngineAndIncusHold() {
        try (var hosts = BareHosts.start(2)) {
            hosts.host("srv-a").startEngine();
            hosts.host("srv-b").startIncus();
            var products = new ArrayList<Product>();
            for (var server : hosts.servers()) {
                assertThat(DaemonInventory.read(server.socket()).daemon().holdings()).isEmpty();
                server.incus("storage", "create", "old", "dir").output();
                server.incus("storage", "volume", "create", "old", "data").output();
                server.incus("create", "--empty", "c1", "--storage", "old").output();
                server.incus("network", "create", "lan", "--type=macvlan", "parent=eth0").output();

                var inventory = DaemonInventory.read(server.socket());

                products.add(inventory.daemon().product());
                assertThat(inventory.drivers()).contains("dir");
                assertThat(inventory.daemon().memberName()).isEmpty();
                assertThat(inventory.daemon().holdings())
                        .containsExactly(
                                "instance c1",
                                "storage pool old",
                                "volume old/data",
                                "network lan");
            }
            assertThat(products).containsExactly(Product.PILEUS, Product.INCUS);
        }
    }

    @Test
    void readsTheInterfacesOfAServer(@TempDir Path root) {
        try (var hosts = BareHosts.start(1)) {
            var server = hosts.host("srv-a");
            server.run("sh", "-ec", "ip link add br0 type bridge; ip link set eth1 master br0");
            var inside = rewriting(words -> server.command(words.toArray(String[]::new)).words());

            assertThat(new NicInventory(inside, new SystemFiles(root)).report())
                    .extracting(Nic::name, Nic::addresses, nic -> nic.obstacle().map(Notice::key))
                    .contains(
                            tuple("eth0", List.of(server.address() + "/24"), Optional.empty()),
                            tuple("eth1", List.of(), Optional.of("host.nic.bridgePort")),
                            tuple("br0", List.of(), Optional.of("host.nic.down")));
        }
    }

    private static Disk disk(HostSetup host, String path) {
        return host.inspect().disk(path).orElseThrow();
    }

    /// Returns a server that sees one disk and no daemon, and keeps its record below `root`.
    private HostSetup hostWith(String loop, Path root) throws IOException {
        for (var folder : List.of("dev", "proc", "sys")) {
            Files.createSymbolicLink(root.resolve(folder), Path.of("/", folder));
        }
        var restricted =
                rewriting(words ->
                        words.getFirst().equals("lsblk")
                                ? Stream.concat(words.stream(), Stream.of(loop)).toList()
                                : words);
        return new LinuxHost(
                () -> DaemonInventory.read(root.resolve("unix.socket")),
                restricted,
                new SystemFiles(root),
                ExclusiveOpen::isRefused,
                InstantSource.system());
    }

    private Programs rewriting(UnaryOperator<List<String>> rewrite) {
        return new Programs() {
            @Override
            public boolean has(String program) {
                return programs.has(program);
            }

            @Override
            public Result run(List<String> command, String input, Duration limit) {
                return programs.run(rewrite.apply(command), input, limit);
            }
        };
    }
}
