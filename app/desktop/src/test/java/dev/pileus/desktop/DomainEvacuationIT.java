package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Evacuates a failure domain from the menu of its lane, and restores it from that of a card in the
/// tray.
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class DomainEvacuationIT {
    private static final Entity BOTH = Entity.ofMembers(List.of("m2", "m3"));

    @TempDir private Path settings;

    @Test
    void onePlanTakesTheMembersOutAndOneBringsThemBack() throws Exception {
        var options =
                ClusterOptions.size(3).failureDomain("m2", "rack-a").failureDomain("m3", "rack-a");
        try (var cluster = PileusCluster.start(options)) {
            cluster.launch("web", "m2");
            cluster.launch("db", "m3");
            try (var window =
                    LiveConsole.on(cluster, settings, image -> image.instances().size() == 2)) {
                window.act("member.evacuate", BOTH);
                window.awaitSaid("Evacuate m2, m3");
                window.click("#plan-cancel");

                window.awaitClickable("#card-m2");
                window.robot()
                        .rightClickOn(
                                FxThread.ask(() -> window.node("#card-m2").localToScreen(60, -8)));
                window.robot().clickOn("Evacuate the members of rack-a…");
                window.awaitSaid("2 instances will leave m2, m3");
                window.awaitSaid("If m2, m3 go down afterwards, the database will stop.");
                window.photographInAllLooks("evacuate-domain");
                assertThat(window.dialogFits()).isTrue();
                window.click("#plan-run");
                window.awaitNotice("m2, m3 are evacuated.");
                assertThat(places(cluster)).containsExactly("db,RUNNING,m1", "web,RUNNING,m1");

                window.awaitCondition("m3", MemberStatus.EVACUATED);
                assertThat(FxThread.ask(() -> window.offered("member.evacuate", BOTH))).isEmpty();
                window.dismissNotices();
                window.robot().rightClickOn(window.node("#maintenance-tray .chip"));
                window.robot().clickOn("Restore the members of rack-a…");
                window.awaitSaid("2 instances will come back to m2, m3");
                window.photograph("restore-several");
                window.click("#plan-run");
                window.awaitNotice("m2, m3 are restored.");
                assertThat(places(cluster)).containsExactly("db,RUNNING,m3", "web,RUNNING,m2");
            }
        }
    }

    private static List<String> places(RealCluster cluster) {
        return cluster.client("list", "-c", "nsL", "-f", "csv").lines().sorted().toList();
    }
}
