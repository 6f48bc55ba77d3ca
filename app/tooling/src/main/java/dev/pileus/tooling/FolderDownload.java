package dev.pileus.tooling;

import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.model.connections.ConfigDirectory;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.instances.files.FileTransfer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;

/// Downloads a folder as the Files tab does, over the first saved connection, and prints the
/// result. `./pileus test --windows` runs it, since no command downloads files.
public final class FolderDownload {
    private FolderDownload() {}

    /// Runs the download.
    ///
    /// @param arguments an instance of the default project, a folder in it, and the local target
    public static void main(String[] arguments) throws IOException {
        var services = ConnectServices.in(ConfigDirectory.ofThisUser(), InstantSource.system());
        var opening = services.connector().open(services.book().connections().getFirst());
        if (!(opening instanceof Opening.Opened(var cluster))) {
            throw new IOException("Cannot connect: " + opening);
        }
        try (cluster) {
            var files = cluster.api().instances().files("default", arguments[0]);
            var transfer = new FileTransfer(files, (_, _) -> _ -> {});
            System.out.println(transfer.download(arguments[1], Path.of(arguments[2])));
        }
    }
}
