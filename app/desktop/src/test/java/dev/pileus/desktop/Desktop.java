package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.join.cloud.LookupSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.Scene;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testfx.api.FxToolkit;

/// Gives a test class JavaFX, which runs once for all of them. A CSS warning fails a test that
/// needs no cluster.
public final class Desktop implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback {
    /// The moment of the design's pictures.
    public static final Clock CLOCK = Clock.fixed(SampleCluster.NOW, ZoneOffset.UTC);

    /// Refuses to search for servers, since multicast must not reach this machine's networks.
    public static final LookupSource NO_LOOKUP =
            _ -> {
                throw new IllegalStateException("This test searches for no servers");
            };

    private final StyleWarnings styleWarnings = new StyleWarnings();

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        FxToolkit.registerPrimaryStage();
        Platform.setImplicitExit(false);
        UnpaintedFrames.install();
        // most of what a test waits for is there with the next frame
        Awaitility.setDefaultPollDelay(Duration.ZERO);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        styleWarnings.start();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        var warnings = styleWarnings.stop();
        if (!context.getTags().contains("cluster")) {
            assertThat(warnings).as("CSS warnings; a scene needs Look.dress").isEmpty();
        }
    }

    /// An empty directory within one of a test class, for each test its own.
    public static Path fresh(Path within) {
        try {
            return Files.createTempDirectory(within, "settings");
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /// Does something on the screen's thread and waits until it is done.
    public static void act(Runnable deed) {
        FxThread.ask(() -> {
            deed.run();
            return true;
        });
    }

    /// Waits until a window has been drawn a few times, then writes `target/screenshots/NAME.png`.
    public static void photograph(Scene scene, String name) {
        settle();
        var picture = FxThread.ask(() -> Picture.of(scene));
        try {
            picture.write(Path.of("target", "screenshots", name + ".png"));
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /// Waits for some frames: styles applied, sizes known.
    public static void settle() {
        var frames = new CountDownLatch(6);
        var timer =
                FxThread.ask(() -> {
                    var counter =
                            new AnimationTimer() {
                                @Override
                                public void handle(long now) {
                                    frames.countDown();
                                }
                            };
                    counter.start();
                    return counter;
                });
        try {
            if (!frames.await(20, TimeUnit.SECONDS)) {
                throw new IllegalStateException("Nothing is drawn any more");
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        FxThread.run(timer::stop);
    }
}
