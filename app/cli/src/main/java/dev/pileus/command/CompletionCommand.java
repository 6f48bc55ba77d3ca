package dev.pileus.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pileus completion`: prints the script that completes the commands in a shell.
@Command(name = "completion", description = "Prints the completion script for a shell.")
final class CompletionCommand extends ConsoleCommand {
    enum Shell {
        BASH,
        ZSH
    }

    @Parameters(paramLabel = "bash|zsh", description = "the shell")
    Shell shell = Shell.BASH;

    @Override
    protected int run(Invocation invocation) {
        var root = CommandTree.console();
        invocation
                .out()
                .print(
                        shell == Shell.BASH
                                ? ShellCompletion.bash(root)
                                : ShellCompletion.zsh(root));
        return 0;
    }
}
