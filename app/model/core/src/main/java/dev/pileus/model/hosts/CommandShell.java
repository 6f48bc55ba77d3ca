package dev.pileus.model.hosts;

import java.io.IOException;

/// Runs commands of a POSIX shell as root on one host, without a time limit. See [Hosts] for the
/// hosts of members.
public interface CommandShell {

    /// Returns the destination as `ssh` takes it; empty for this computer.
    String host();

    /// Runs a command and blocks until it has ended.
    ///
    /// @param input the standard input, which is closed afterwards
    /// @throws IOException if the local shell cannot be started, or the output cannot be read
    HostReply run(String command, String input) throws IOException, InterruptedException;
}
