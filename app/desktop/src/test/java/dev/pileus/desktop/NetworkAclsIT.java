package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.ServiceHosts;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Takes an ACL from its creation to its deletion in the window.
@ExtendWith(Desktop.class)
class NetworkAclsIT {
    private static final NetworkAcl.Id ACL = new NetworkAcl.Id("default", "web");

    @TempDir private Path settings;

    @Test
    @RealPileus
    void showsNoViewOnAServerWithoutAcls(PileusCluster cluster) throws Exception {
        try (var window = LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
            window.awaitSaid("Networks");
            assertThat(window.says("ACL")).isFalse();
            assertThat(
                            FxThread.ask(() ->
                                    window.console()
                                            .shell()
                                            .actions()
                                            .offeredFor(new Entity.Console())))
                    .noneMatch(action -> action.id().startsWith("acl."));
        }
    }

    @Test
    @RealLxd
    void createsAndDeletesOnLxd(LxdCluster cluster) throws Exception {
        try (var window = LiveConsole.on(cluster, settings, ClusterImage::isRead)) {
            create(window);
            assertThat(cluster.client("network", "acl", "show", "web")).contains("80,443");
            delete(window, cluster);
        }
    }

    @Test
    @RealIncus
    @Timeout(600)
    void createsAttachesEditsAndDeletesOnOvn() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1).inNamespaces());
                var hosts = new ServiceHosts(cluster, Map.of())) {
            hosts.startOvn();
            cluster.launch("shop", "m1", "--network=ovn0");
            cluster.launch("blog", "m1", "--network=ovn0");
            try (var window =
                    LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
                create(window);
                attachInYamlAndUndo(window, cluster);
                window.act("acl.attach", ACL);
                window.photographInAllLooks("acl-attach");
                window.click("#wizard-next");
                window.awaitSaid(
                        "2 instances will be cut off from all outgoing connections on eth0");
                window.photographInAllLooks("acl-plan");
                run(window);
                window.awaitSaid("ovn0 (network)");
                window.photographInAllLooks("acl-page");
                disableAndUndo(window);
                window.act("acl.detach", ACL);
                window.click("#wizard-next");
                window.awaitSaid("will have no limit for traffic on eth0");
                run(window);
                window.awaitShown("no users", () -> !window.says("ovn0 (network)"));
                delete(window, cluster);
            }
        }
    }

    private static void create(LiveConsole window) {
        window.click("#nav-networks");
        window.click("#view-tab-acls");
        window.run("acl.create");
        window.type("#acl-name", "web");
        window.click("#acl-ingress-add");
        window.type("#acl-ingress-destination_port", "http");
        window.awaitSaid("Ingress, rule 1: “http” is not a list of ports");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.type("#acl-ingress-destination_port", "80, 443");
        window.click("#acl-ingress-add");
        window.choose("#acl-ingress-action", "drop");
        window.type("#acl-ingress-source", "203.0.113.0/24");
        window.photographInAllLooks("acl-rules");
        window.click("#wizard-next");
        run(window);
        window.awaitShown(
                "the ACL", () -> NetworkAclKind.INSTANCE.find(ACL, window.image()).isPresent());
        Desktop.act(() -> EntitySource.show(ACL, window.console().shell()));
    }

    private static void attachInYamlAndUndo(LiveConsole window, RealCluster cluster) {
        var shell = window.console().shell();
        var form = new FormGestures(window);
        form.open(new Entity.Instance("default", "shop"), "yaml");
        form.editYaml(text -> text.replace("ovn0", "ovn0\n    security.acls: web"));
        form.review();
        window.awaitSaid("1 instance will be cut off from all outgoing connections on eth0");
        run(window);
        assertThat(cluster.client("config", "show", "shop")).contains("security.acls: web");
        window.robot().clickOn("Undo");
        run(window);
        assertThat(cluster.client("config", "show", "shop")).doesNotContain("security.acls");
        Desktop.act(() -> EntitySource.show(ACL, shell));
    }

    private static void disableAndUndo(LiveConsole window) {
        window.act("acl.edit", ACL);
        window.choose("#acl-ingress-state", "disabled");
        window.click("#wizard-next");
        window.awaitSaid("2 instances will be cut off from all incoming connections on eth0");
        window.photographInAllLooks("acl-edit-plan");
        run(window);
        window.awaitSaid("(disabled)");
        window.robot().clickOn("Undo");
        run(window);
        window.awaitShown("the enabled rule", () -> !window.says("(disabled)"));
    }

    private static void delete(LiveConsole window, RealCluster cluster) {
        window.act("definition.delete", ACL);
        run(window);
        assertThat(cluster.client("network", "acl", "list", "-f", "csv")).isBlank();
    }

    private static void run(LiveConsole window) {
        window.dismissNotices();
        window.click("#plan-run");
        window.awaitNotice();
    }
}
