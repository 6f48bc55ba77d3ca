package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.SeparateHosts;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityPem;
import dev.pileus.trust.ServerCertificates;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// The outages of a drill. Each is planted in a healthy cluster, and leaves one.
final class PlantedOutages {
    private final SeparateHosts hosts;
    private final BareDaemon daemon;
    private final Path home;
    private final OutageDrill drill;
    private final BareHost a;
    private final BareHost b;
    private final BareHost c;

    PlantedOutages(SeparateHosts hosts, BareDaemon daemon, Path home) {
        this.hosts = hosts;
        this.daemon = daemon;
        this.home = home;
        a = hosts.host("srv-a");
        b = hosts.host("srv-b");
        c = hosts.host("srv-c");
        drill = new OutageDrill(hosts, daemon, home);
    }

    void damagedDatabase() throws Exception {
        // Incus and LXD set one damaged segment aside, and LXD 5.0 crashes on damaged metadata
        // without saying why.
        if (daemon == BareDaemon.LXD) {
            closeSegment();
            closeSegment();
        }
        var files =
                switch (daemon) {
                    case INCUS -> "metadata?";
                    case LXD -> "0*-0*";
                    case ENGINE -> "log_*";
                };
        whileStopped(
                c,
                "find database/global -name '%s' | xargs -I{} dd if=/dev/urandom of={} bs=16 seek=%d count=2 conv=notrunc"
                        .formatted(files, daemon == BareDaemon.LXD ? 1 : 0));
        drill.expect("srv-c DATABASE_DAMAGED");

        var next =
                drill.poll(answer ->
                                answer.toString()
                                        .matches("(?s).*have a whole copy.*pileus plan replace.*"))
                        .at("/members/2/causes/0/next")
                        .asString();
        boolean onlyLog = next.contains("copy only raft");
        var copy =
                shell(
                        next.contains("from srv-a") ? a : b,
                        "tar -cz database/global%s | base64".formatted(onlyLog ? "/raft" : ""));
        shell(
                c,
                "systemctl stop %s; mv database/%s /root"
                        .formatted(
                                daemon.unit(),
                                onlyLog ? "global/live database/global/raft" : "global"));
        c.command("sh", "-ec", "cd $0; base64 -d | tar -xz", daemon.directory())
                .reading(copy)
                .output();
        restart(c);
        drill.expectHealthy();
    }

    /// The log of srv-c still has the error of the damaged database.
    void stoppedDaemonAndDeadHost() throws Exception {
        b.powerOff();
        kill(c);
        var answer = drill.expect("srv-b HOST_UNREACHABLE", "srv-c DAEMON_STOPPED");
        assertThat(answer.path("summary").asString())
                .contains("needs 2 of 3 voters", "Start with srv-c");

        drill.take(WayOut.Kind.START);
        assertThat(shell(c, "tar -tzf $(ls database-before-repair-* | tail -n 1)"))
                .contains("database/local.db");
        b.powerOn();
        drill.finish();
    }

    void cutOff() throws Exception {
        shell(
                c,
                "nft 'table ip cut { chain in { type filter hook input priority 0; ip saddr { %s, %s } drop; }; }'"
                        .formatted(a.address(), b.address()));
        drill.expect("srv-c CUT_OFF");

        shell(c, "nft delete table ip cut");
        drill.finish();
    }

    void otherCertificateAndTakenPort() throws Exception {
        writeCertificate(List.of(c), Instant.now());
        whileStopped(c, "systemd-run --unit=squatter --service-type=forking busybox httpd -p 8443");
        drill.expect("srv-c ADDRESS_TAKEN", "srv-c CERTIFICATE_DIFFERS");

        shell(c, "systemctl stop squatter");
        drill.expect("srv-c CERTIFICATE_DIFFERS");
        drill.take(WayOut.Kind.CERTIFICATE);
        drill.finish();
        assertThat(shell(c, "stat -c %a cluster.key certificate-before-repair-*"))
                .isEqualTo("600\n700");
    }

    void untrusted() throws Exception {
        var other = IdentityPem.of(certificate(Instant.now()));
        c.write(daemon.directory() + "/server.crt", other.certificate());
        c.write(daemon.directory() + "/server.key", other.key());
        whileStopped(c, "true");
        var first = drill.expect("srv-c NOT_TRUSTED");

        if (first.findValue("next").asString().startsWith("Stop the daemon on srv-c")) {
            kill(c);
            drill.poll(
                    _ -> a.incus("cluster", "show", "srv-c").output().contains("status: Offline"));
        }
        var command =
                drill.poll(answer -> answer.toString().contains("query -X"))
                        .at("/members/2/causes/0/command")
                        .asString();
        shell(a, "export INCUS_DIR=$PWD; " + command);
        drill.finish();
    }

    void expiredCertificate() throws Exception {
        shell(a, "cp -L cluster.crt cluster.key /root");
        var expired =
                writeCertificate(hosts.servers(), Instant.now().minus(Duration.ofDays(11 * 365)));
        var book = ConnectionBook.in(home);
        var saved = book.connections().getFirst();
        // The console has known this certificate all along.
        book.save(saved.pinned(expired));
        hosts.servers()
                .forEach(host ->
                        shell(
                                host,
                                "systemctl kill --kill-who=main --signal=KILL " + daemon.unit()));
        drill.expect(
                "srv-a CERTIFICATE_EXPIRED",
                "srv-b CERTIFICATE_EXPIRED",
                "srv-c CERTIFICATE_EXPIRED");

        if (daemon == BareDaemon.LXD || a.incus("--version").output().startsWith("6.0.")) {
            drill.poll(answer -> !answer.path("ways_out").isEmpty());
            drill.take(WayOut.Kind.CERTIFICATE);
        } else {
            // These go on with an expired certificate, so the advice is to replace it through the
            // API.
            assertThat(
                            drill.poll(answer -> answer.path("status").asInt() == 1)
                                    .findValue("next")
                                    .asString())
                    .contains("Replace the cluster certificate");
            // A daemon that has just started may drop the request.
            var update = "cluster update-certificate /root/cluster.crt /root/cluster.key";
            RenewalDrill.eventually(() -> a.incus(update.split(" ", -1)).output());
            book.save(saved);
        }
        drill.finish();
    }

    void lostAddress() throws Exception {
        shell(c, "ip address add 10.232.0.113/23 dev eth0");
        drill.saveAccess("--ssh-for=srv-c=" + hosts.destination("10.232.0.113"));
        whileStopped(c, "ip address del %s/24 dev eth0".formatted(c.address()));
        drill.expect("srv-c ADDRESS_GONE");

        shell(c, "ip address add %s/24 dev eth0".formatted(c.address()));
        drill.finish();
        drill.saveAccess("--same-for-all");
    }

    void fullDisk() throws Exception {
        whileStopped(
                c,
                "mount -t tmpfs -o size=250m small /mnt; cp -a database /mnt; mount --bind /mnt/database database; cat /dev/zero > /mnt/filler || true");
        drill.expect("srv-c DISK_FULL");
        drill.diagnose("--report=" + home.resolve("report.txt"));
        assertThat(home.resolve("report.txt"))
                .content()
                .contains("srv-c", "voter", "Its disk is full")
                .doesNotContain(shell(c, "sed -n 2p cluster.key"));

        shell(c, "rm /mnt/filler");
        drill.finish();
    }

    void suspendedDaemon() {
        shell(c, "systemctl kill --kill-who=main --signal=STOP " + daemon.unit());
        shell(c, drill.expect("srv-c DAEMON_HUNG").at("/members/2/causes/0/command").asString());
        drill.expectHealthy();
    }

    void readOnlyDisk() throws Exception {
        whileStopped(c, "mount --bind -o ro database database");
        assertThat(drill.expect("srv-c DISK_READ_ONLY").path("ways_out")).isEmpty();
        shell(c, "systemctl stop %s; umount -l database".formatted(daemon.unit()));
        restart(c);
        drill.finish();
    }

    void foreignKey() throws Exception {
        shell(c, "cp -p server.key /root");
        c.write(
                daemon.directory() + "/server.key",
                IdentityPem.of(certificate(Instant.now())).key());
        whileStopped(c, "true");
        var answer = drill.expect("srv-c START_FAILS");
        assertThat(answer.at("/members/2/causes/0/evidence").toString()).contains("does not match");
        assertThat(answer.at("/ways_out/0/recommended").asBoolean(false)).isFalse();
        whileStopped(c, "cp -p /root/server.key .");
        drill.finish();
    }

    /// The state directory lies on a disk that is missing, and then the host is as if reinstalled.
    void emptyStateDirectory() throws Exception {
        var files = "database server.crt server.key cluster.crt cluster.key";
        shell(
                c,
                "echo LABEL=state %s ext4 nofail >> /etc/fstab"
                        .formatted(daemon.directory() + "/database"));
        whileStopped(c, "mkdir /root/state; mv %s /root/state".formatted(files));
        drill.expect("srv-c DISK_MISSING");
        shell(c, "systemctl stop %s; sed -i /^LABEL=state/d /etc/fstab".formatted(daemon.unit()));
        restart(c);
        c.awaitDaemon();
        c.incus("config", "set", "core.https_address=:8443").output();
        var answer = drill.expect("srv-c NOT_THE_MEMBER");
        assertThat(answer.at("/members/2/causes/0/next").asString())
                .contains("pileus plan replace srv-c");
        assertThat(answer.path("ways_out")).isEmpty();
        whileStopped(c, "rm -rf %s; mv /root/state/* .".formatted(files));
        drill.finish();
    }

    void updateWithDeadMember() throws Exception {
        daemon.update(a);
        daemon.update(b);
        finishUpdateWithoutThird();
        expectThirdBehindUntil(() -> daemon.update(c));
    }

    /// Changes the versions in the database, since there is only one version of LXD to run.
    void feignedUpdateOfLxd() throws Exception {
        // The boot would wait for the readiness of a daemon that has failed.
        shell(c, "rm -r /etc/systemd/system/lxd.service.d");
        addExtensions("- 1 WHERE name = 'srv-c'");
        finishUpdateWithoutThird();
        addExtensions("+ 1");
        expectThirdBehindUntil(() -> addExtensions("- 1"));
    }

    private void addExtensions(String change) {
        a.run("lxd", "sql", "global", "UPDATE nodes SET api_extensions = api_extensions " + change);
    }

    private void finishUpdateWithoutThird() throws Exception {
        c.powerOff();
        for (var host : List.of(a, b)) {
            shell(host, "systemctl kill --kill-who=main --signal=KILL " + daemon.unit());
        }
        drill.expect("srv-a AWAITS_UPDATE", "srv-b AWAITS_UPDATE", "srv-c HOST_UNREACHABLE");

        drill.take(WayOut.Kind.UPDATE);
        assertThat(a.incus("list", "-fcsv", "-cn").output()).contains("on-srv-c");
    }

    private void expectThirdBehindUntil(Runnable update) throws Exception {
        c.powerOn();
        drill.expect("srv-c VERSION_BEHIND");

        update.run();
        restart(c);
        drill.finish();
    }

    private void closeSegment() {
        whileStopped(c, "true");
        drill.expectHealthy();
    }

    private Fingerprint writeCertificate(List<BareHost> members, Instant issued) {
        var identity = certificate(issued);
        for (var host : members) {
            shell(host, "rm cluster.crt cluster.key");
            host.write(daemon.directory() + "/cluster.crt", IdentityPem.of(identity).certificate());
            host.write(daemon.directory() + "/cluster.key", IdentityPem.of(identity).key());
        }
        return identity.fingerprint();
    }

    private static ClientIdentity certificate(Instant issued) {
        return new ServerCertificates(() -> issued, new SecureRandom())
                .create(List.of("planted"), Set.of());
    }

    private void whileStopped(BareHost host, String script) {
        shell(host, "systemctl stop " + daemon.unit() + "\n" + script);
        restart(host);
    }

    private void kill(BareHost host) {
        shell(
                host,
                "systemctl stop --no-block %1$s; systemctl kill --kill-who=main --signal=KILL %1$s || true"
                        .formatted(daemon.unit()));
    }

    private void restart(BareHost host) {
        shell(host, "systemctl reset-failed; systemctl restart --no-block " + daemon.unit());
    }

    /// Runs a script in a host's state directory.
    private String shell(BareHost host, String script) {
        return host.run("sh", "-ec", "cd " + daemon.directory() + "\n" + script);
    }
}
