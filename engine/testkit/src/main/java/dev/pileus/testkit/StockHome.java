package dev.pileus.testkit;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// An isolated home directory for the stock clients: their configurations begin empty, and nothing
/// is inherited from the developer's environment.
///
/// @param folder holds the clients' configurations
/// @param stateDir of the server that the clients reach through its Unix socket
public record StockHome(Path folder, Path stateDir) {
    /// Returns a command of the client of Incus 7.0.
    public Command incus(String... arguments) {
        return command(Peer.INCUS.client(), "INCUS", arguments);
    }

    /// Returns a command of the client of Incus 6.0, which shares the configuration of [#incus].
    public Command incus6(String... arguments) {
        return command(Peer.INCUS_6.client(), "INCUS", arguments);
    }

    public Command lxc(String... arguments) {
        return command(Peer.LXD.client(), "LXD", arguments);
    }

    private Command command(String client, String prefix, String... arguments) {
        var words = new String[arguments.length + 1];
        words[0] = client;
        System.arraycopy(arguments, 0, words, 1, arguments.length);
        return Command.of(words).in(environment(client, prefix));
    }

    private Map<String, String> environment(String client, String prefix) {
        var environment = new HashMap<String, String>();
        environment.put("PATH", ProgramPaths.PATH);
        environment.put("HOME", folder.toString());
        environment.put("LANG", "C.UTF-8");
        environment.put(prefix + "_CONF", folder.resolve(Path.of(client).getFileName()).toString());
        environment.put(prefix + "_DIR", stateDir.toString());
        return environment;
    }
}
