package dev.pileus.model.instances.console;

import dev.pileus.base.Subprocess;
import dev.pileus.model.instances.spice.SpiceTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The `remote-viewer` program of virt-viewer, which adds sound, USB and a shared clipboard.
public record RemoteViewer(Path program) {
    /// The folders of Homebrew and MacPorts, which the `PATH` of a Mac's applications lacks.
    private static final String MAC_FOLDERS = ":/opt/homebrew/bin:/usr/local/bin:/opt/local/bin";

    private static final int ERRORS_KEPT = 1 << 12;

    public static Optional<RemoteViewer> find(Map<String, String> environment) {
        return Subprocess.find("remote-viewer", environment.getOrDefault("PATH", "") + MAC_FOLDERS)
                .map(RemoteViewer::new);
    }

    /// Runs the viewer until its window is closed. An interrupt ends it.
    ///
    /// @throws IOException if it cannot be started, or fails
    public void show(SpiceTransport transport, String title)
            throws IOException, InterruptedException {
        try (var relay = SpiceRelay.open(transport)) {
            var command =
                    new ProcessBuilder(
                                    program.toString(),
                                    "--title=" + title,
                                    "spice+unix://" + relay.socket())
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
            var result = Subprocess.start(command).keeping(ERRORS_KEPT).leavingDaemons().await();
            if (!result.succeeded()) {
                throw new IOException(
                        "remote-viewer (" + result.code() + "): " + result.errors().strip());
            }
        }
    }
}
