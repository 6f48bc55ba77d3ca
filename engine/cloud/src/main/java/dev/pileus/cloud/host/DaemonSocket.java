package dev.pileus.cloud.host;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Finds the unix socket of this computer's engine, Incus or LXD. Connects to none of them, since a
/// connection starts a daemon that systemd activates by its socket.
public final class DaemonSocket {
    private static final String FILE = "unix.socket";
    private static final List<Kind> KINDS =
            List.of(
                    new Kind("pileus", "PILEUS_DIR", List.of("var/lib/pileus/engine")),
                    new Kind("incus", "INCUS_DIR", List.of("var/lib/incus", "run/incus")),
                    new Kind("lxd", "LXD_DIR", List.of("var/snap/lxd/common/lxd", "var/lib/lxd")));

    /// The names by which a daemon is chosen: `pileus`, `incus` and `lxd`.
    public static final List<String> NAMES = KINDS.stream().map(Kind::name).toList();

    private DaemonSocket() {}

    /// Returns the socket of the chosen daemon, or of the only one. The environment's `PILEUS_DIR`,
    /// `INCUS_DIR` and `LXD_DIR` replace the usual folders. A variable that names an unusual folder
    /// also chooses its daemon.
    ///
    /// @param choice one of [#NAMES], the path of a socket or of a state folder, or empty
    /// @throws CloudException if there is no such socket, or several and no choice
    public static Path find(String choice) {
        return find(choice, System.getenv(), Path.of("/"));
    }

    /// Finds the socket of the chosen daemon, or of the only one, with the given environment
    /// variables and file system root.
    ///
    /// @param root the folder against which the daemons' default folders, such as `var/lib/incus`,
    ///   are resolved
    static Path find(String choice, Map<String, String> environment, Path root) {
        if (!choice.isEmpty() && !NAMES.contains(choice)) {
            return explicit(choice);
        }
        var kinds = KINDS.stream().filter(kind -> kind.name.equals(choice)).toList();
        if (kinds.isEmpty()) {
            kinds = KINDS.stream().filter(kind -> kind.isMoved(environment, root)).toList();
        }
        var places =
                (kinds.isEmpty() ? KINDS : kinds)
                        .stream().flatMap(kind -> kind.places(environment, root).stream()).toList();
        var found = new ArrayList<Place>();
        for (var place : places) {
            // Counts a socket that this user cannot check as present: it may exist, so another
            // daemon must not be chosen by default.
            if (place.mayExist() && found.stream().noneMatch(place::isSameAs)) {
                found.add(place);
            }
        }
        return switch (found.size()) {
            case 0 -> throw none(list(places));
            case 1 -> found.getFirst().socket;
            default -> throw CloudException.of("host.socket.several", list(found));
        };
    }

    private static Path explicit(String choice) {
        var path = Path.of(choice).toAbsolutePath();
        var socket = Files.isDirectory(path) ? path.resolve(FILE) : path;
        if (Files.notExists(socket)) {
            throw choice.contains("/") || Files.isDirectory(path)
                    ? none(socket.toString())
                    : CloudException.of("host.socket.unknown", choice);
        }
        return socket;
    }

    private static CloudException none(String places) {
        return new CloudException(
                Notice.error("host.socket.none", places), CloudException.Kind.NO_DAEMON, null);
    }

    private static String list(List<Place> places) {
        return places.stream()
                .map(place -> "%s (%s)".formatted(place.name, place.socket))
                .collect(Collectors.joining(", "));
    }

    private record Kind(String name, String variable, List<String> folders) {
        /// Returns whether this daemon's environment variable names a non-default folder, which
        /// counts as choosing the daemon. The default folder does not, since the installed launcher
        /// always sets `PILEUS_DIR` to it.
        boolean isMoved(Map<String, String> environment, Path root) {
            return !places(Map.of(), root).containsAll(places(environment, root));
        }

        List<Place> places(Map<String, String> environment, Path root) {
            var set = environment.getOrDefault(variable, "");
            var paths =
                    set.isEmpty()
                            ? folders.stream().map(root::resolve).toList()
                            : List.of(Path.of(set).toAbsolutePath().normalize());
            return paths.stream().map(folder -> new Place(name, folder.resolve(FILE))).toList();
        }
    }

    private record Place(String name, Path socket) {
        boolean mayExist() {
            return !Files.notExists(socket);
        }

        boolean isSameAs(Place other) {
            try {
                return Files.isSameFile(socket, other.socket);
            } catch (IOException unreadable) {
                return false;
            }
        }
    }
}
