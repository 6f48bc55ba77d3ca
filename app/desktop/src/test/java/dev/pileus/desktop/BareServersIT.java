package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.join.cloud.DiskUses.Use;
import dev.pileus.model.join.cloud.LookupSource;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.BareHosts;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.RunningCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The wizard on bare servers, which it finds by multicast.
@RealHosts
@InIsolatedNetwork
@ExtendWith(Desktop.class)
class BareServersIT {
    private static final Duration BUILD = Duration.ofMinutes(15);
    private static final Duration SETTLE = Duration.ofMinutes(5);
    private static final long DISK = 8L << 30;

    private final List<RunningCommand> joiners = new ArrayList<>();
    @TempDir private Path settings;

    @Test
    void buildsExtendsAndShrinksAClusterOfOurEngineWithCephAndTheFan() throws Exception {
        try (var hosts = BareHosts.start(3);
                var window = console()) {
            hosts.startEngines();
            var a = hosts.host("srv-a");
            var disks =
                    hosts.servers().stream()
                            .collect(Collectors.toMap(BareHost::name, host -> host.addDisk(DISK)));
            var partitioned = a.addPartitionedDisk(DISK);

            long began = System.nanoTime();
            var wizard = CloudWizardDriver.build(window);
            find(wizard, hosts.servers(), "pileus");
            window.photograph("bare-find");
            wizard.next();
            wizard.ceph(true);
            disks.forEach((server, disk) -> wizard.use(server, disk, Use.CEPH));
            window.photograph("bare-disks");
            wizard.toReview();
            window.photograph("bare-review");
            wizard.confirm();
            await().atMost(BUILD)
                    .until(() ->
                            joiners.getFirst().output().contains("Adding an OSD")
                                    || window.shows("#wizard-error"));
            window.photograph("bare-build");
            finish(wizard);
            a.importBusybox();
            a.incus("launch", "busybox", "c1", "--target", "srv-c").output();
            report(began, wizard);

            window.awaitClickable("#card-srv-c");
            assertThat(a.incus("config", "show", "c1", "--expanded").output())
                    .contains("pool: remote\n", "network: fan0");
            assertThat(a.run("wipefs", partitioned)).contains("gpt");
            a.incus("exec", "c1", "--", "sh", "-c", "echo kept >/file; sync").output();
            evacuates(a, "srv-c");

            var d = hosts.add("srv-d");
            d.startEngine();
            var fourth = d.addDisk(DISK);
            var addition = CloudWizardDriver.add(window);
            find(addition, List.of(d), "pileus");
            addition.next();
            addition.use("srv-d", fourth, Use.CEPH);
            addition.confirm();
            finish(addition);
            assertThat(a.run("ceph", "osd", "ls")).hasLineCount(4);

            heals(a, hosts.host("srv-c"));
            removes(window, "srv-b");

            awaitHealthyCeph(a);
            assertThat(a.run("ceph", "osd", "tree")).doesNotContain("srv-b");
            assertThat(a.run("ceph", "mon", "dump"))
                    .contains("srv-a", "srv-c", "srv-d")
                    .doesNotContain("srv-b");
            assertThat(a.incus("exec", "c1", "cat", "/file").output()).isEqualTo("kept");
        }
    }

    @Test
    void buildsExtendsAndShrinksAnIncusCluster() throws Exception {
        try (var hosts = BareHosts.start(3);
                var window = console()) {
            hosts.startIncus();
            var a = hosts.host("srv-a");

            long began = System.nanoTime();
            var wizard = CloudWizardDriver.build(window);
            find(wizard, hosts.servers(), "incus");
            wizard.next();
            window.photograph("bare-incus-disks");
            wizard.next();
            window.photograph("bare-incus-network");
            wizard.confirm();
            finish(wizard);
            a.importBusybox();
            a.incus("launch", "busybox", "c1", "--target", "srv-c").output();
            report(began, wizard);

            window.awaitClickable("#card-srv-c");
            assertThat(a.incus("config", "show", "c1", "--expanded").output())
                    .contains(
                            "pool: local\n",
                            "network: " + CloudSpec.Network.Kind.BRIDGE.networkName());
            evacuates(a, "srv-c");

            var d = hosts.add("srv-d");
            d.startIncus();
            var addition = CloudWizardDriver.add(window);
            find(addition, List.of(d), "incus");
            addition.confirm();
            finish(addition);
            removes(window, "srv-b");

            assertThat(a.incus("cluster", "list", "-f", "csv", "-c", "ns").output().lines())
                    .containsExactly("srv-a,ONLINE", "srv-c,ONLINE", "srv-d,ONLINE");
        }
    }

    private static void report(long began, CloudWizardDriver wizard) {
        System.out.printf(
                "First instance after %d s and %d inputs in the console%n",
                Duration.ofNanos(System.nanoTime() - began).toSeconds(), wizard.inputs());
    }

    private LiveConsole console() throws IOException {
        return new LiveConsole(
                settings, () -> new FoundRemotes(List.of(), List.of()), LookupSource.onLan());
    }

    private void find(CloudWizardDriver wizard, List<BareHost> servers, String daemon) {
        for (var server : servers) {
            var joiner = server.spawn("pileus-engine", "cloud", "join", "--daemon", daemon);
            joiner.type(wizard.passphrase());
            joiners.add(joiner);
        }
        wizard.awaitServers(servers.stream().map(BareHost::name).toArray(String[]::new));
    }

    private void finish(CloudWizardDriver wizard) {
        wizard.awaitEnd(BUILD);
        joiners.forEach(
                joiner -> assertThat(joiner.awaitExit()).as("%s", joiner.output()).isZero());
        joiners.clear();
    }

    private static void evacuates(BareHost client, String member) {
        client.incus("cluster", "evacuate", member, "--force").output();
        assertThat(instance(client)).startsWith("RUNNING,").doesNotContain(member);
        client.incus("cluster", "restore", member, "--force").output();
        assertThat(instance(client)).isEqualTo("RUNNING," + member);
    }

    private static void heals(BareHost client, BareHost victim) {
        assertThat(client.incus("config", "get", "cluster.healing_threshold").output())
                .isEqualTo("300");
        client.incus("config", "set", "cluster.healing_threshold=30").output();
        awaitHealthyCeph(client);
        victim.powerOff();
        await().atMost(SETTLE)
                .pollInterval(Duration.ofSeconds(3))
                .ignoreExceptions()
                .until(() -> instance(client).matches("RUNNING,srv-[abd]"));
        client.incus("config", "unset", "cluster.healing_threshold").output();
        victim.powerOn();
        victim.awaitDaemon();
        awaitHealthyCeph(client);
        client.incus("cluster", "restore", victim.name(), "--force").output();
    }

    private static void removes(LiveConsole window, String member) {
        window.awaitImage(
                "four members are online",
                SETTLE,
                image -> image.members().stream().filter(MemberImage::answers).count() == 4);
        window.act("member.remove", new Entity.Member(member));
        window.awaitClickable("#plan-run");
        window.photograph("bare-remove-" + window.image().definitions().pools().size() + "-pools");
        window.click("#plan-run");
        try {
            window.awaitImage(member + " is gone", BUILD, image -> image.member(member).isEmpty());
        } finally {
            window.photograph("bare-removed");
        }
    }

    private static void awaitHealthyCeph(BareHost member) {
        await().atMost(SETTLE)
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(
                        () -> assertThat(member.run("ceph", "health")).isEqualTo("HEALTH_OK"));
    }

    private static String instance(BareHost client) {
        return client.incus("list", "c1", "-f", "csv", "-c", "sL").output();
    }
}
