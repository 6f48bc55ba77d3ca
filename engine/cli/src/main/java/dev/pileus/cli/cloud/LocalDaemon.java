package dev.pileus.cli.cloud;

import dev.pileus.cli.base.CommandException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.local.ThisComputer;
import dev.pileus.cloud.session.LocalCephServices;
import dev.pileus.cloud.session.MemberService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;

/// The daemon on this computer (Pileus engine, Incus or LXD). Gives the `cloud` commands access to
/// its API, the host and the Ceph services.
record LocalDaemon(Path socket) {
    /// A placeholder with a nonexistent socket, for a computer that has no daemon.
    static final LocalDaemon ABSENT = new LocalDaemon(Path.of("/nonexistent/unix.socket"));

    private static final Path STATE = Path.of("/var/lib/pileus/cloud");
    private static final Path INSTALLED = Path.of("/usr/bin/pileus-engine");

    ThisComputer openHost() {
        return new ThisComputer(socket, serveCommand(), InstantSource.system());
    }

    /// Opens the API of a daemon that has to be a member of a cluster.
    ServerClient openMember() {
        var server = ServerClient.open(ClientSettings.unix(socket));
        try {
            if (!server.cluster().get().enabled()) {
                throw new CommandException("this server is not a member of a cluster");
            }
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    CephServices cephServices() {
        return new LocalCephServices(socket);
    }

    MemberService.Settings serviceSettings(String name) {
        return MemberService.Settings.of(name, STATE, socket);
    }

    PendingAddition pendingAddition() {
        return new PendingAddition(STATE.resolve("adding"));
    }

    /// Returns the command line that starts `cloud serve` at boot. Prefers the installed command to
    /// this process's launcher, which may be in a source checkout that is gone by then. Passes the
    /// socket's directory, which exists before the daemon is up.
    private List<String> serveCommand() {
        var place =
                socket.endsWith("unix.socket")
                        ? Objects.requireNonNull(socket.getParent())
                        : socket;
        var door = System.getProperty("pileus.door");
        return door == null || Files.isExecutable(INSTALLED)
                ? List.of(INSTALLED.toString(), "cloud", "serve", "--state-dir", place.toString())
                : List.of(door, "engine", "cloud", "serve", "--state-dir", place.toString());
    }
}
