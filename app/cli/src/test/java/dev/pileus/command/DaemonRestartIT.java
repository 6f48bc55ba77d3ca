package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.SeparateHosts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the host access, and restarts daemons through it, on hosts with systemd.
@RealHosts
class DaemonRestartIT {

    @TempDir private Path home;

    @Test
    @InIsolatedNetwork
    void restartsAServingAndAHungDaemon() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.INCUS)) {
            var drill = new RenewalDrill(hosts, BareDaemon.INCUS, home);
            var access = "--ssh=" + hosts.destination("{address}");
            assertThat(drill.pileus(home, "plan", "restart-daemon", "srv-a").toString())
                    .contains("needs access to the host of srv-a");

            var mistyped = drill.pileus(home, "maintain", "hosts", access.replace("root@", "rot@"));
            assertThat(mistyped.status()).isZero();
            assertThat(mistyped.out())
                    .contains("works for 0 of 3", "srv-b: ssh fails", "Permission denied");
            assertThat(drill.pileus(home, "maintain", "hosts", "--test").status()).isEqualTo(5);
            assertThat(drill.pileus(home, "maintain", "hosts", access).out())
                    .contains("works for 3 of 3", "srv-a: Reached as root");

            restart(drill, drill.a, "2 of 3 voters answer");

            drill.b.run("kill", "-STOP", pid(drill.b));
            restart(drill, drill.b, "is killed");
        }
    }

    private void restart(RenewalDrill drill, BareHost host, String statement) {
        var before = pid(host);
        var file = home.resolve(host.name() + ".yaml").toString();
        RenewalDrill.eventually(() -> {
            var planned = drill.pileus(home, "plan", "restart-daemon", host.name(), "-o", file);
            assertThat(planned.status()).as("%s", planned).isZero();
            assertThat(planned.out()).contains(statement, "The instances keep running");
            // A frozen leader causes an election, whose end would change the saved plan.
            assertThat(planned.out()).doesNotContain("no working leader");
        });

        var applied = drill.apply(file);

        assertThat(applied.status()).as("%s", applied).isZero();
        assertThat(pid(host)).isNotEqualTo(before);
        assertThat(applied.out()).contains("answers with the new process " + pid(host));
        drill.assertWorks(host);
    }

    private static String pid(BareHost host) {
        return host.run("systemctl", "show", "--value", "-p", "MainPID", BareDaemon.INCUS.unit());
    }
}
