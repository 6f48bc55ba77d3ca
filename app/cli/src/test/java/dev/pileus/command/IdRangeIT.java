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

/// Plans moves of an isolated container while `srv-b` has only the IDs that ordinary ones share.
@RealHosts
class IdRangeIT {
    private static final String WARNING = "Root needs at least 131072 IDs";

    @TempDir private Path home;

    @Test
    @InIsolatedNetwork
    void plansAvoidAMemberUntilItHasEnoughIds() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.INCUS)) {
            var drill = new RenewalDrill(hosts, BareDaemon.INCUS, home);
            drill.saveAccess(home);
            grantIds(drill.b, 65_536);
            RenewalDrill.eventually(() -> drill.assertWorks(drill.b));
            drill.a.incus("config", "set", "web", "security.idmap.isolated=true").output();
            drill.a.incus("restart", "web", "--force").output();

            // The others count srv-b as offline until its next heartbeat.
            RenewalDrill.eventually(() ->
                    assertThat(drill.pileus(home, "plan", "move", "web", "--to=srv-b").out())
                            .contains(WARNING));
            carryOut(drill, "evacuate srv-a");
            assertThat(whereabouts(drill)).isEqualTo("RUNNING,srv-c");

            carryOut(drill, "restore srv-a");
            grantIds(drill.b, 131_072);
            carryOut(drill, "move web --to=srv-b");
            assertThat(whereabouts(drill)).isEqualTo("RUNNING,srv-b");
        }
    }

    private static void grantIds(BareHost host, int count) {
        host.write("/etc/subuid", "root:1000000:" + count + "\n");
        host.write("/etc/subgid", "root:1000000:" + count + "\n");
        host.run("systemctl", "restart", BareDaemon.INCUS.unit());
        host.awaitDaemon();
    }

    private void carryOut(RenewalDrill drill, String request) {
        var file = home.resolve("plan.yaml").toString();
        var words = ("plan " + request + " -o " + file).split(" ", -1);
        RenewalDrill.eventually(() -> {
            var planned = drill.pileus(home, words);
            assertThat(planned.status()).as("%s", planned).isZero();
            assertThat(planned.out()).doesNotContain(WARNING);
        });
        var applied = drill.pileus(home, "apply", file, "--yes", "--acknowledge");
        assertThat(applied.status()).as("%s", applied).isZero();
    }

    private static String whereabouts(RenewalDrill drill) {
        return drill.c.incus("list", "web", "--format=csv", "--columns=sL").output().strip();
    }
}
