package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.SeparateHosts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Renews the certificates of all members of Incus in turn, after one renewal that fails.
@RealHosts
class AllMemberCertificatesIT {
    @TempDir private Path home;
    @TempDir private Path colleague;

    @Test
    @InIsolatedNetwork
    void aConsoleThatMissesAllRenewalsKeepsItsFiles() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.INCUS)) {
            var drill = new RenewalDrill(hosts, BareDaemon.INCUS, home);
            drill.connect(colleague);
            drill.saveAccess(colleague);
            var known = identify(colleague);

            drill.saveAccess(home);
            putsTheOldPairBack(drill, BareDaemon.INCUS);
            for (var host : hosts.servers()) {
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

    private void putsTheOldPairBack(RenewalDrill drill, BareDaemon daemon) throws Exception {
        var host = drill.b;
        var before = drill.fingerprint(host);
        var dropIn = "/etc/systemd/system/" + daemon.unit() + ".d/picky.conf";
        host.run("cp", daemon.directory() + "/server.crt", "/root/old.crt");
        host.write(
                dropIn,
                "[Service]\nExecStartPre=cmp /root/old.crt "
                        + daemon.directory()
                        + "/server.crt\n");
        host.run("systemctl", "daemon-reload");

        var failed = drill.apply(drill.plan(host));

        assertThat(failed.status()).isNotZero();
        assertThat(failed.toString()).contains("It runs with its old certificate again");
        assertThat(drill.fingerprint(host)).isEqualTo(before);
        drill.assertSettled(host);
        host.run("rm", dropIn);
        host.run("systemctl", "daemon-reload");
    }

    private static ClusterIdentity identify(Path console) throws Exception {
        try (var connection = OutageDrill.newConsole(console).connection()) {
            var identity = connection.identifyCluster();
            assertThat(new SavedHosts(connection, console).saved()).isPresent();
            return identity;
        }
    }
}
