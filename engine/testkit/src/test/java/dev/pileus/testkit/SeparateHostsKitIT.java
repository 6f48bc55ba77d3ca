package dev.pileus.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@RealHosts
@InIsolatedNetwork
class SeparateHostsKitIT {
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    @Test
    void rebootsOneHostWithTheKitsOwnProgram() throws Exception {
        Path root;
        try (var hosts = SeparateHosts.ofIncus()) {
            var host = hosts.host("srv-b");
            root = host.socket().resolve("../../..").normalize();
            var script = Files.readString(root.resolve("systemctl.sh")).stripTrailing();
            for (var name : List.of("systemctl", "reboot", "shutdown", "poweroff", "halt")) {
                assertThat(ssh(hosts, host, "cat $(command -v " + name + ")").output())
                        .isEqualTo(script);
            }
            assertThat(ssh(hosts, host, "hostname; ls /run/kernel").output()).isEqualTo("srv-b");
            assertThat(ssh(hosts, host, "setpriv --dump | grep bounding").output())
                    .contains("sys_admin")
                    .doesNotContain("sys_boot");
            var other = ssh(hosts, hosts.host("srv-a"), BOOT_ID).output();
            var before = ssh(hosts, host, "touch /run/mark /root/mark; " + BOOT_ID).output();

            ssh(hosts, host, "reboot").run();

            await().atMost(Duration.ofMinutes(3))
                    .ignoreExceptions()
                    .until(() -> !ssh(hosts, host, BOOT_ID).output().equals(before));
            host.awaitDaemon();
            assertThat(ssh(hosts, host, "ls /run/mark /root/mark").run().output())
                    .isEqualTo("/root/mark\n");
            assertThat(ssh(hosts, hosts.host("srv-a"), BOOT_ID).output()).isEqualTo(other);
        }
        assertThat(root).doesNotExist();
    }

    private static Command ssh(SeparateHosts hosts, BareHost host, String command) {
        var words =
                new ArrayList<>(List.of("ssh", "-oConnectTimeout=30", "-oServerAliveInterval=10"));
        words.addAll(List.of(hosts.destination(host.address()).split(" ")));
        words.add(command);
        return Command.of(words);
    }
}
