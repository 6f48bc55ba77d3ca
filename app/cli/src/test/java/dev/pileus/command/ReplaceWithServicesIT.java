package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCeph;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.ServiceHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replaces a member whose instances use a real OVN or a real Ceph.
class ReplaceWithServicesIT {
    private static final ClusterOptions OPTIONS = ClusterOptions.size(3).inNamespaces();

    @TempDir Path home;

    /// The host keeps running OVN, and loses only its daemon's database.
    @Test
    @RealIncus
    void recoversAnInstanceOfAnOvnNetwork() throws IOException {
        try (var cluster = IncusCluster.start(OPTIONS);
                var hosts = new ServiceHosts(cluster, Map.of())) {
            var site = new JoinSite(cluster, home);
            hosts.startOvn();
            cluster.launch("web", "m3", "-n", "ovn0");
            cluster.client("exec", "web", "--", "sh", "-c", "echo kept > /note");
            var mac = site.client("config get web volatile.eth0.hwaddr");
            var ovs = site.clientAt("m3", "config get network.ovs.connection");
            var init =
                    ProcessHandle.of(site.query("/1.0/instances/web/state").path("pid").asLong())
                            .orElseThrow();
            cluster.killDaemon("m3");
            init.parent().orElseThrow().destroyForcibly();
            init.destroyForcibly();
            Command.of(
                            "sh",
                            "-c",
                            "cd $0; rm -r database cluster.crt cluster.key",
                            cluster.member("m3").stateDir().toString())
                    .output();
            cluster.startDaemon("m3");
            site.clientAt("m3", "config set network.ovs.connection=" + ovs);
            cluster.awaitStatus("m3", MemberStatus.OFFLINE);

            try (var server = new GateProxy(home.resolve("server"), cluster.socket("m3"))) {
                assertThat(site.plan(0, "replace m3 --server unix:" + home.resolve("server")))
                        .contains("1 of 1 comes back", "whether the host is set up for OVN");
                site.applyWithBeforeJoin(
                        0,
                        server,
                        () ->
                                assertThatThrownBy(
                                                () -> site.clientAt("m3", "storage delete default"))
                                        .hasMessageContaining("in use"));
            }

            assertThat(
                            site.client("exec web -- busybox cat /note /sys/class/net/eth0/address")
                                    .lines())
                    .containsExactly("kept", mac);
            cluster.stopDaemon("m3");
            cluster.startDaemon("m3");
            cluster.awaitOnline();
            cluster.launch("next", "m3");
        }
    }

    @Test
    @RealPileus
    @RealCeph
    void takesAnInstanceOnCephPastTheRemoval() {
        try (var ceph = CephCluster.reserve();
                var cluster = PileusCluster.start(OPTIONS.environment(ceph.environment()))) {
            var site = new JoinSite(cluster, home);
            ceph.startOn(cluster.hostAddress());
            for (var member : cluster.members()) {
                site.client("storage create remote ceph --target " + member.name());
                site.client(
                        "storage create files dir source=%s --target %s"
                                .formatted(site.folder(member.name()), member.name()));
            }
            site.client("storage create remote ceph");
            site.client("storage create files dir");
            cluster.launch("queue", "m3", "-s", "remote");
            cluster.launch("web", "m3", "-s", "files");
            site.client("storage volume create files spool --target m3");
            site.client("storage volume attach files spool queue spool /spool");
            site.client("storage volume create remote site");
            site.client("storage volume attach remote site web site /site");
            cluster.client("exec", "web", "--", "sh", "-c", "echo kept > /site/note");
            cluster.client(
                    "exec",
                    "queue",
                    "--",
                    "sh",
                    "-c",
                    "echo kept > /note; echo kept > /spool/note; busybox sync");
            cluster.reinstall("m3");
            cluster.awaitStatus("m3", MemberStatus.OFFLINE);

            assertThat(site.plan(0, "replace m3 --server " + site.socket("m3")))
                    .contains("queue comes back from the shared pool remote", "3 of 3 come back");
            site.apply(0);

            assertThat(site.client("list -f csv -c nsL").lines())
                    .containsExactly("queue,RUNNING,m3", "web,RUNNING,m3");
            assertThat(site.client("exec queue -- busybox cat /note /spool/note"))
                    .isEqualTo("kept\nkept");
            assertThat(site.client("exec web -- busybox cat /site/note")).isEqualTo("kept");
        }
    }
}
