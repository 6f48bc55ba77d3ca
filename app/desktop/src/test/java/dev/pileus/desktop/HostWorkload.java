package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.SeparateHosts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Four containers with a file of random data each, on the members of [SeparateHosts].
final class HostWorkload {
    /// Prints the checksum and name of the file of each container that runs on a host.
    private static final String RUNNING =
            """
            for pid in $(pgrep -fx '/bin/sh /sbin/init'); do
                grep -q '^NSpid:.*[[:space:]]1$' /proc/$pid/status && cd /proc/$pid/root/root && md5sum *
            done
            """;

    private final SeparateHosts hosts;
    private final List<Guest> guests;

    private record Guest(String name, String home, String checksum) {
        String process() {
            return checksum + " on " + home;
        }

        String row() {
            return name + ",RUNNING," + home;
        }
    }

    HostWorkload(SeparateHosts hosts) {
        this.hosts = hosts;
        guests =
                List.of(
                        launch("cache", "srv-b", 1000),
                        launch("db", "srv-b", 24_000_000),
                        launch("mail", "srv-c", 1000),
                        launch("web", "srv-a", 1000));
    }

    /// Stalls each connection to another host after 8 MB, which only the transfer of `db` exceeds.
    void stallTransferFrom(BareHost source) {
        var addresses =
                hosts.servers().stream().map(BareHost::address).collect(Collectors.joining(", "));
        var rules =
                """
                table ip stall {
                    set targets { type ipv4_addr; flags dynamic; }
                    chain outgoing {
                        type filter hook postrouting priority 0;
                        ip daddr { %s } ct bytes > 8000000 add @targets { ip daddr } drop
                    }
                }
                """
                        .formatted(addresses);
        source.command("nft", "-f", "-").reading(rules).output();
    }

    private Guest launch(String name, String home, int bytes) {
        incus("launch", "busybox", name, "--target", home, "-q");
        var write = "cd /root; head -c %d /dev/urandom >%2$s; md5sum %2$s".formatted(bytes, name);
        return new Guest(name, home, incus("exec", name, "--", "sh", "-c", write));
    }

    /// Checks that each container whose host is on runs there and nowhere else, with its data, and
    /// that the cluster says so and lists all others.
    void assertAtHome() {
        var alive = guests.stream().filter(guest -> hosts.host(guest.home()).isOn()).toList();
        assertThat(running())
                .containsExactlyInAnyOrderElementsOf(alive.stream().map(Guest::process).toList());
        assertThat(listed())
                .hasSameSizeAs(guests)
                .containsAll(alive.stream().map(Guest::row).toList());
    }

    void assertNoneRunsTwice() {
        assertThat(running())
                .map(line -> line.replaceAll("\\w+ +(\\w+) on .*", "$1"))
                .doesNotHaveDuplicates();
    }

    /// Undoes half an evacuation by hand. `db` must never have left.
    void bringHome() {
        var listed = listed();
        assertThat(listed).hasSameSizeAs(guests).anyMatch(row -> row.matches("db,.*,srv-b"));
        for (var guest : guests) {
            var row = listed.get(guests.indexOf(guest));
            if (!row.equals(guest.row())) {
                if (!row.contains("STOPPED")) {
                    incus("stop", "--force", guest.name());
                }
                if (!row.endsWith(guest.home())) {
                    incus("move", guest.name(), "--target", guest.home());
                }
                incus("start", guest.name());
            }
        }
    }

    /// Returns the running containers as the hosts' processes show them, not as the cluster does.
    List<String> running() {
        return hosts.servers().stream()
                .filter(BareHost::isOn)
                .flatMap(HostWorkload::runningOn)
                .toList();
    }

    private static Stream<String> runningOn(BareHost host) {
        return host.command("sh", "-c", RUNNING)
                .run()
                .output()
                .lines()
                .map(line -> line + " on " + host.name());
    }

    List<String> listed() {
        return incus("list", "-f", "csv", "-c", "nsL").lines().toList();
    }

    /// Runs the stock client on `srv-a`.
    String incus(String... arguments) {
        return hosts.host("srv-a").incus(arguments).output();
    }
}
