package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Moves an instance, and copies a volume, to another cluster in the window.
@ExtendWith(Desktop.class)
@RealIncus
class ClusterTransferIT {
    @TempDir private Path settings;

    @Test
    void movesAnInstanceAtTheSecondAttempt() throws Exception {
        try (var tokyo = IncusCluster.start(ClusterOptions.size(1));
                var osaka = IncusCluster.start(ClusterOptions.size(1));
                var window = new LiveConsole(Desktop.fresh(settings))) {
            tokyo.launch("web", "m1");
            tokyo.client("storage", "volume", "create", "default", "data");
            tokyo.client("storage", "volume", "attach", "default", "data", "web", "data", "/mnt");
            osaka.client("profile", "set", "default", "user.site=osaka");
            window.connect(osaka.issueTrustToken("console"), "osaka");
            window.connect(tokyo.issueTrustToken("console"), "tokyo");
            window.awaitImage(
                    "web",
                    Duration.ofMinutes(1),
                    image -> image.pending().isEmpty() && !image.instances().isEmpty());
            window.resize(1100, 700);

            window.act("volume.transfer", new Entity.Volume("default", "default", "data", "m1"));
            window.click("#wizard-next");
            window.awaitSaid("Folder for the archive");
            window.type("#transfer-name", "spare");
            inspect(window, "transfer-volume");
            window.click("#wizard-next");
            window.awaitSaid("default/data is attached");
            window.click("#plan-run");
            window.awaitNotice("Copied tokyo:default/data to osaka:default/spare.");
            window.dismissNotices();

            window.act("instance.transfer", new Entity.Instance("default", "web"));
            window.click("#transfer-move");
            inspect(window, "transfer-cluster");
            window.click("#wizard-next");
            window.awaitSaid("Transfer mode");
            inspect(window, "transfer-place");
            window.click("#wizard-next");
            window.awaitSaid("Profile default differs on osaka");
            inspect(window, "transfer-plan");

            tokyo.client("config", "set", "web", "user.late=1");
            run(window);
            window.awaitNotice("has changed since the plan was made");
            window.openDetails();
            window.awaitRetry();
            window.dismissNotices();
            window.awaitSaid("Nothing was sent to osaka");
            run(window);
            window.awaitSaid("Transfer mode");
            window.click("#wizard-next");
            run(window);
            window.awaitNotice("Moved tokyo:web to osaka:web.");
            assertThat(tokyo.client("list", "--format=csv")).isBlank();
            assertThat(osaka.client("list", "--format=csv", "-c", "ns,user.late"))
                    .contains("web,RUNNING,1");
            assertThat(osaka.client("storage", "volume", "list", "default", "--format=csv"))
                    .contains("custom,data", "custom,spare");
        }
    }

    private static void run(LiveConsole window) {
        window.awaitShown("the plan", () -> window.shows("#plan-run"));
        assertThat(window.node("#plan-run").isDisabled()).isTrue();
        window.click("#plan-acknowledgement");
        window.click("#plan-run");
    }

    private static void inspect(LiveConsole window, String picture) {
        window.photographInAllLooks(picture);
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> window.console().shell().speak(language));
            window.assertNothingCut(".dialog-card");
        }
    }
}
