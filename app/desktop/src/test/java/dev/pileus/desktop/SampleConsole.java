package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.activity.Activity;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.Node;
import org.testfx.util.WaitForAsyncUtils;

/// A console with its window on the sample cluster, without any server.
public final class SampleConsole extends TestWindow {
    private final Console console;

    /// Opens the window on [SampleCluster#image()].
    ///
    /// @param settings directory of the settings
    /// @param arguments of the command line
    public static SampleConsole open(Path settings, String... arguments) {
        return withoutCluster(settings, arguments).withCluster();
    }

    /// Opens the window as most tests want it: light, English, as large as the reference pictures,
    /// with settings of its own.
    public static SampleConsole usual(Path settings) {
        return open(
                Desktop.fresh(settings), "--theme", "light", "--lang", "en", "--size", "1440x900");
    }

    /// Opens the window without a cluster.
    public static SampleConsole withoutCluster(Path settings, String... arguments) {
        return on(Workstation.current(), settings, arguments);
    }

    /// Opens the window without a cluster, as on another system.
    public static SampleConsole on(Workstation system, Path settings, String... arguments) {
        return new SampleConsole(system, settings, arguments);
    }

    private SampleConsole(Workstation system, Path settings, String... arguments) {
        var options = CommandLineOptions.parse(Optional.empty(), arguments);
        var services = services(settings);
        console =
                FxThread.ask(() ->
                        new Console(
                                options,
                                Settings.in(settings),
                                services,
                                Desktop.NO_LOOKUP,
                                Desktop.CLOCK,
                                system));
        Desktop.act(() -> console.open(console.createWindow(stage()), Optional.empty()));
        Desktop.settle();
    }

    /// Shows the sample cluster.
    public SampleConsole withCluster() {
        Desktop.act(() -> shell().clusters().open().set(Optional.of(entry())));
        show(SampleCluster.image());
        return this;
    }

    private static ClusterEntry entry() {
        return new ClusterEntry(
                "prod-east",
                "prod-east",
                ClusterEntry.Origin.SAVED,
                Phrase.verbatim(""),
                Tone.NEUTRAL);
    }

    /// Opens the last cluster, as the console does when it is started without one.
    void reopen() {
        Desktop.act(console::reopen);
    }

    /// Closes the connection to the open cluster.
    void leave() {
        Desktop.act(console::leave);
    }

    public Shell shell() {
        return console.shell();
    }

    public ShownCluster cluster() {
        return console.cluster();
    }

    public Activity activity() {
        return console.activity();
    }

    /// Shows an image and waits until it is on the screen.
    public void show(ClusterImage image) {
        console.cluster().show(image);
        Desktop.settle();
    }

    /// The one node that a selector finds.
    public <T extends Node> T find(String selector, Class<T> type) {
        WaitForAsyncUtils.waitForFxEvents();
        var found = FxThread.ask(() -> Optional.ofNullable(scene().lookup(selector)));
        assertThat(found).as(selector).isPresent();
        return type.cast(found.get());
    }

    /// What a click has begun is done by then.
    @Override
    public boolean shows(String selector) {
        WaitForAsyncUtils.waitForFxEvents();
        return super.shows(selector);
    }

    @Override
    public boolean says(String text) {
        WaitForAsyncUtils.waitForFxEvents();
        return super.says(text);
    }

    @Override
    public void close() {
        Desktop.act(stage()::close);
        // nothing may write into the settings while they are deleted
        FxThread.ask(console::current).ifPresent(cluster -> cluster.recording().close());
    }

    private static ConnectServices services(Path directory) {
        try {
            return ConnectServices.in(directory, Desktop.CLOCK);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
