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
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.hosts.SavedHosts;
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
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Renews members' valid certificates on hosts with systemd.
@RealHosts
class MemberCertificateIT {
    @TempDir private Path home;
    @TempDir private Path colleague;

    @Test
    @InIsolatedNetwork
    void onIncusAlsoForAConsoleThatMissesAllRenewals() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.INCUS)) {
            var drill = new RenewalDrill(hosts, BareDaemon.INCUS, home);
            drill.connect(colleague);
            drill.saveAccess(colleague);
            var known = identify(colleague);

            finishesAfterEachInterruption(drill, BareDaemon.INCUS);
            putsTheOldPairBack(drill, BareDaemon.INCUS);
            for (var host : List.of(drill.b, drill.c)) {
                drill.renew(host, drill.plan(host), drill.fingerprint(host));
            }

            assertThat(drill.trusted())
                    .noneMatch(entry -> known.traits().members().contains(entry.fingerprint()));
            var now = identify(colleague);
            assertThat(now.names()).isEqualTo(known.names());
            assertThat(now.history()).isEqualTo(known.history());
            assertThat(now.journals()).isEqualTo(known.journals());
        }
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
            finishesAfterEachInterruption(new RenewalDrill(hosts, daemon, home), daemon);
        }
    }

    /// Renews the founder, which is the leader and runs the container.
    private void finishesAfterEachInterruption(RenewalDrill drill, BareDaemon daemon)
            throws Exception {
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
        assertThat(drill.fingerprint(host)).as("on %s", daemon).isEqualTo(installed);
        assertThat(drill.trusted()).map(MemberCertificates::origin).contains(before);
    }

    private void putsTheOldPairBack(RenewalDrill drill, BareDaemon daemon) throws Exception {
        var host = drill.b;
        var before = drill.fingerprint(host);
        var dropIn = "/etc/systemd/system/" + daemon.unit() + ".d/picky.conf";
        host.run("cp", daemon.directory() + "/server.crt", "/root/old.crt");
        host.write(
                dropIn,
                "[Service]\nExecStartPre=cmp /root/old.crt " + daemon.directory() + "/server.crt\n");
        host.run("systemctl", "daemon-reload");

        var failed = drill.apply(drill.plan(host));

        assertThat(failed.status()).isNotZero();
        assertThat(failed.toString()).contains("It runs with its old certificate again");
        assertThat(drill.fingerprint(host)).isEqualTo(before);
        drill.assertSettled(host);
        host.run("rm", dropIn);
        host.run("systemctl", "daemon-reload");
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

    private static ClusterIdentity identify(Path console) throws Exception {
        try (var connection = OutageDrill.newConsole(console).connection()) {
            var identity = connection.identifyCluster();
            assertThat(new SavedHosts(connection, console).saved()).isPresent();
            return identity;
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
