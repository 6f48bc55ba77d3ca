package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.settings.placement.ScriptletExample;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Replicas are kept apart on a real Incus, by the console and by the example scriptlet.
@RealIncus
@ExtendWith(Desktop.class)
class KeepApartIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String DB = ApartRules.KEY + "=db";
    private static final Entity PAIR =
            new Entity.Several(
                    List.of(
                            new Entity.Instance("default", "web-1"),
                            new Entity.Instance("default", "web-2")));

    @TempDir private Path settings;

    /// Fills m2 and m3, so that the server alone would choose m1 twice.
    @BeforeEach
    void fill(IncusCluster cluster) {
        cluster.tidy();
        for (var name : List.of("1", "2")) {
            cluster.client("init", "--empty", "web-" + name, "--target", "m2");
            cluster.client("init", "--empty", "other-" + name, "--target", "m3");
        }
    }

    @AfterEach
    void tidy(IncusCluster cluster) {
        cluster.client("config", "unset", ScriptletSetup.KEY);
        cluster.tidy();
    }

    @Test
    void aLaunchKeepsTheRuleAndHealthNamesABreak(IncusCluster cluster) throws Exception {
        cluster.client("init", "--empty", "db-1", "-c", DB, "--target", "m1");
        try (var window = LiveConsole.on(cluster, settings, KeepApartIT::isRead)) {
            window.click("#nav-instances");
            window.click("#table-add");
            window.type("#instance-name", "db-2");
            window.type("#instance-image", RealCluster.IMAGE);
            window.type("#instance-settings", DB);
            window.click("#wizard-next");
            window.awaitNotice("Created db-2");
            awaitReplicas(window, "db", 2);
            assertThat(replicas(window.image(), "db")).doesNotHaveDuplicates();
            window.dismissNotices();

            window.act("instance.apart", new Entity.Instance("default", "web-1"));
            window.choose("#apart-partner", "db-1");
            assertThat(FxThread.ask(() -> ((TextField) window.node("#apart-name")).getText()))
                    .isEqualTo("db");
            window.choose("#apart-partner", "web-2");
            window.awaitSaid("unless you save the example scriptlet");
            window.type("#apart-name", "no spaces");
            window.awaitSaid("Use up to 63 letters");
            window.type("#apart-name", "web");
            window.photograph("apart-ask");
            window.click("#wizard-next");
            window.awaitSaid("web-1, web-2 share the member m2 now.");
            window.photograph("apart-plan");
            window.click("#plan-run");
            window.awaitNotice("Added web-1, web-2 to the rule “web”.");
            awaitReplicas(window, "web", 2);
            window.robot().clickOn("Balance…");
            window.awaitClickable("#balance-headline");
            window.dismissNotices();

            window.click("#nav-health");
            window.awaitSaid("web-1, web-2 share the member m2");
            window.photograph("apart-health");

            window.act("instance.notApart", PAIR);
            window.click("#plan-run");
            window.awaitNotice("Removed the rule’s key");
            awaitReplicas(window, "web", 0);
            window.robot().clickOn("Undo");
            awaitReplicas(window, "web", 2);
        }
    }

    @Test
    void aCopyOnAnotherMemberWarnsFirstAndHasTheKey(IncusCluster cluster) throws Exception {
        cluster.client("init", RealCluster.IMAGE, "db-1", "-c", DB, "--target", "m1");
        cluster.client("config", "set", "web-1", DB);
        try (var window = LiveConsole.on(cluster, settings, KeepApartIT::isRead)) {
            window.act("instance.copy", new Entity.Instance("default", "db-1"));
            window.type("#instance-name", "twin");
            window.choose("#instance-target", "m2");
            window.click("#wizard-next");
            window.awaitSaid("twin, web-1 would share the member m2");
            window.click("#plan-run");
            window.awaitNotice("Created twin");
        }

        assertThat(cluster.client("config", "get", "twin", ApartRules.KEY).strip()).isEqualTo("db");
    }

    @Test
    void balanceOnTheMapWarnsOfAnUnreadyReplicaAndMendsTheRule(IncusCluster cluster)
            throws Exception {
        var unready = "user.pileus.readiness.command=false";
        for (var name : List.of("db-1", "db-2")) {
            cluster.launch(name, "m1", "-c", DB, "-c", unready, "-c", "limits.memory=64MiB");
        }
        try (var window = LiveConsole.on(cluster, settings, KeepApartIT::hasFigures)) {
            window.pick("#map-maintenance", "menu-cluster-balance");
            window.awaitShown("the proposal", () -> FxThread.ask(() -> review(window)));
            window.awaitSaid("The service db may be interrupted");
            window.photograph("balance-plan");
            window.click("#plan-run");
            window.awaitNotice("1 instance has moved");
            window.photograph("balance-done");
        }

        assertThat(cluster.client("list", "db", "-c", "Ls", "-f", "csv").lines())
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.endsWith("RUNNING"));
    }

    /// Presses Review plan, or proposes again if the host's memory in use has drifted meanwhile.
    private static boolean review(LiveConsole window) {
        var review = (Button) window.scene().lookup("#balance-review");
        var again = (Button) window.scene().lookup("#balance-again");
        boolean proposed = review.isVisible();
        if (proposed || again.isVisible()) {
            (proposed ? review : again).fire();
        }
        return proposed;
    }

    private static boolean hasFigures(ClusterImage image) {
        return image.pending().isEmpty()
                && image.members().stream().allMatch(one -> one.load().isPresent());
    }

    @Test
    void theExampleScriptletSpreadsLaunchesOfTheStockClient(IncusCluster cluster) {
        cluster.client("config", "set", ScriptletSetup.KEY + "=" + ScriptletExample.APART.source());
        for (var name : List.of("db-1", "db-2", "db-3")) {
            cluster.client("init", "--empty", name, "-c", DB);
        }

        assertThat(cluster.client("list", DB, "-c", "L", "-f", "csv").lines())
                .containsExactlyInAnyOrder("m1", "m2", "m3");
    }

    private static boolean isRead(ClusterImage image) {
        return image.pending().isEmpty() && image.instances().size() == 5;
    }

    private static void awaitReplicas(LiveConsole window, String rule, int count) {
        window.awaitImage(rule, TIMEOUT, image -> replicas(image, rule).size() == count);
    }

    private static List<String> replicas(ClusterImage image, String rule) {
        return image.instances().stream()
                .filter(one -> one.setting(ApartRules.KEY).equals(rule))
                .map(Instance::location)
                .toList();
    }
}
