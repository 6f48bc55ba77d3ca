package dev.pileus.desktop;

import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ConfigDirectory;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.Scene;

/// Operates the window of an unattended console, which [ConsoleMain#drive] starts. Development
/// tools implement it outside the product's jars.
public interface ConsoleDriver {
    /// Returns the clock that the console shows times by.
    default Clock clock() {
        return Clock.system(ZoneId.systemDefault());
    }

    /// Returns the directory of the console's connections, settings and history.
    default Path configuration() {
        return ConfigDirectory.ofThisUser();
    }

    /// Runs on the FX thread when the window has opened, before the cluster is loaded.
    default void opened(Session session) {}

    /// Runs on the FX thread when the cluster is loaded and drawn. The console keeps running until
    /// the driver calls the session's `finished` or `failed`.
    void loaded(Session session);

    /// The handles to a running console that a driver may use, on the FX thread only.
    ///
    /// @param refresh reloads the whole cluster
    /// @param finished exits with status 0
    /// @param failed prints the given reason and exits with status 1
    record Session(
            Shell shell,
            Scene scene,
            ObservableValue<ClusterImage> image,
            Runnable refresh,
            Runnable finished,
            Consumer<String> failed) {}
}
