package dev.pileus.tooling;

import dev.pileus.command.ShellCompletion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Writes the man page `NAME.1` and the completion scripts `NAME.bash` and `NAME.zsh` of each
/// installed command, for `./pileus package`.
///
/// Usage: `CommandReference FOLDER`
public final class CommandReference {
    private CommandReference() {}

    public static void main(String[] arguments) throws IOException {
        var folder = Files.createDirectories(Path.of(arguments[0]));
        for (var command : List.of(InstalledCommands.console(), InstalledCommands.engine())) {
            Files.writeString(folder.resolve(command.name() + ".1"), ManPage.of(command));
            Files.writeString(
                    folder.resolve(command.name() + ".bash"), ShellCompletion.bash(command));
            Files.writeString(
                    folder.resolve(command.name() + ".zsh"), ShellCompletion.zsh(command));
        }
    }
}
