package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The rolling reboot of the guide, when the first member never comes back.
@RealIncus
@ExtendWith(Desktop.class)
class RollingRebootIT {
    private static final Duration NOTICED = Duration.ofSeconds(90);
    private static final Entity FIRST = new Entity.Member("m3");
    private static final Entity NEXT = new Entity.Member("m2");

    @TempDir private Path settings;

    @Test
    void warnsBeforeTheNextMemberAndRemovesTheFirstByForce(@OwnCluster IncusCluster cluster)
            throws Exception {
        cluster.launch("web", "m3");
        cluster.launch("pinned", "m3", "-c", "cluster.evacuate=stop");
        try (var window =
                LiveConsole.on(cluster, settings, image -> image.instances().size() == 2)) {
            window.act("member.evacuate", FIRST);
            window.click("#plan-run");
            window.awaitNotice("m3 is evacuated");
            select(window, FIRST);
            window.awaitSaid("Yes.");
            window.dismissNotices();

            cluster.stopDaemon("m3");
            window.awaitImage(
                    "m3 is silent", NOTICED, image -> image.member("m3").orElseThrow().isSilent());
            window.awaitShown(
                    "the quorum",
                    () ->
                            FxThread.ask(window.node("#quorum")::getAccessibleText)
                                    .contains("Quorum 2 of 3 · survives no failure"));
            window.awaitSaid("Evacuated · does not answer");
            window.photographInAllLooks("reboot-first-member-silent");

            fitsAfterShrinking(window);

            select(window, NEXT);
            window.awaitSaid("The database would lose its quorum.");
            window.photograph("reboot-next-member");
            window.act("member.evacuate", NEXT);
            window.awaitSaid("If m2 goes down afterwards, the database will stop");
            window.photograph("reboot-next-plan");
            window.click("#plan-cancel");

            window.act("member.remove", FIRST);
            window.awaitSaid("Remove m3, which does not answer");
            window.click("#plan-acknowledgement");
            window.photograph("reboot-remove-by-force");
            window.click("#plan-run");
            window.awaitImage("m3 is gone", NOTICED, image -> image.member("m3").isEmpty());
            assertThat(cluster.client("list", "-f", "csv", "-c", "ns")).isEqualTo("web,RUNNING");
        }
    }

    /// Japanese labels are the widest, and a silent member adds one to the top bar.
    private static void fitsAfterShrinking(LiveConsole window) {
        var shell = window.console().shell();
        Desktop.act(() -> shell.speak(Language.JAPANESE));
        resize(window, 1100, 700);
        Desktop.photograph(window.scene(), "reboot-small-ja");
        var bounds =
                FxThread.ask(() ->
                        window.node(".top-bar")
                                .localToScene(window.node(".top-bar").getLayoutBounds()));
        assertThat(bounds.getMinX()).isNotNegative();
        assertThat(bounds.getMaxX()).isLessThanOrEqualTo(1100);
        assertThat(FxThread.ask(() -> window.node("#map").getLayoutBounds().getWidth()))
                .isLessThanOrEqualTo(
                        FxThread.ask(() ->
                                window.node("#map").getParent().getLayoutBounds().getWidth()));
        Desktop.act(() -> shell.speak(Language.ENGLISH));
        resize(window, 1440, 900);
    }

    private static void resize(LiveConsole window, int width, int height) {
        Desktop.settle();
        Desktop.act(() -> {
            window.stage().setWidth(width);
            window.stage().setHeight(height);
        });
        Desktop.settle();
    }

    private static void select(LiveConsole window, Entity member) {
        Desktop.act(() -> window.console().shell().selection().select(member));
        Desktop.settle();
    }
}
