package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.model.repair.certificates.MemberCertificateRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.SeparateHosts;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Interrupts the renewal of a member's certificate after each step, on hosts with systemd.
@RealHosts
class MemberCertificateIT {
    @TempDir private Path home;

    @Test
    @InIsolatedNetwork
    void onIncus() throws Exception {
        renewsOneMember(BareDaemon.INCUS);
    }

    @Test
    @InIsolatedNetwork
    @RealLxd
    void onLxd() throws Exception {
        renewsOneMember(BareDaemon.LXD);
    }

    @Test
    @InIsolatedNetwork
    @RealPileus
    void onTheEngine() throws Exception {
        renewsOneMember(BareDaemon.ENGINE);
    }

    private void renewsOneMember(BareDaemon daemon) throws Exception {
        try (var hosts = SeparateHosts.withSystemd(daemon)) {
            finishesAfterEachInterruption(new RenewalDrill(hosts, daemon, home));
        }
    }

    /// Renews the founder, which is the leader and runs the container.
    private void finishesAfterEachInterruption(RenewalDrill drill) throws Exception {
        var host = drill.a;
        assertThat(drill.pileus(home, "plan", "member-certificate", host.name()).toString())
                .contains("needs access to the host of srv-a");
        drill.saveAccess(home);
        var before = drill.fingerprint(host);
        var file = drill.plan(host);

        for (int steps = 1; steps <= 4; steps++) {
            interruptAfter(steps, host.name());
            assertThat(drill.fingerprint(host).equals(before)).isEqualTo(steps < 3);
            drill.assertWorks(host);
        }

        var installed = drill.fingerprint(host);
        drill.renew(host, file, before);
        assertThat(drill.fingerprint(host)).isEqualTo(installed);
        assertThat(drill.trusted()).map(MemberCertificates::origin).contains(before);
    }

    /// A cancelled renewal undoes nothing, and so leaves what a kill of the console would.
    private void interruptAfter(int steps, String member) throws Exception {
        var sources = OutageDrill.newConsole(home);
        try (var connection = sources.connection()) {
            var image =
                    FreshImage.read(
                            connection.api(),
                            EnumSet.allOf(UnreadPart.Part.class),
                            Duration.ofMinutes(1),
                            Clock.systemUTC());
            var request = new MemberCertificateRequest(member);
            var plan = Planner.plan(request, Planner.read(request, sources, image));
            var progress = new Interruption(steps);

            var outcome = PlanRunner.of(connection).run(plan, Consent.to(plan), progress);

            assertThat(outcome.isDone()).isFalse();
            assertThat(progress.isStopped()).as("%s", outcome).isTrue();
        }
    }

    private static final class Interruption implements Progress {
        private int left;

        Interruption(int steps) {
            left = steps;
        }

        @Override
        public void tell(Phrase what, double share) {
            // Counts only the states of the steps.
        }

        @Override
        public void tell(Object row, PlanSheet.State state) {
            if (state.equals(PlanSheet.State.DONE)) {
                left--;
            }
        }

        @Override
        public boolean isStopped() {
            return left == 0;
        }
    }
}
