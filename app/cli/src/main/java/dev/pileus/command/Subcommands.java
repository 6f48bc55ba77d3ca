package dev.pileus.command;

import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/// The registry of the `pileus` subcommands. Their names are also listed in the launchers.
final class Subcommands {
    /// A subcommand's name and factory.
    ///
    /// @param factory creates a [ConsoleCommand], or a picocli command that groups several of them
    private record Entry(String name, Supplier<Object> factory) {}

    /// All subcommands, in the order of the help text.
    private static final List<Entry> ALL =
            List.of(
                    new Entry("check", CheckCommand::new),
                    new Entry("diagnose", DiagnoseCommand::new),
                    new Entry("compare", CompareCommand::new),
                    new Entry("plan", PlanCommand::new),
                    new Entry("apply", ApplyCommand::new),
                    new Entry("maintain", MaintainCommand::new),
                    new Entry("backup", BackupCommand::new),
                    new Entry("copy", CopyCommand::new),
                    new Entry("history", HistoryCommand::new),
                    new Entry("login", LoginCommand::new),
                    new Entry("logout", LogoutCommand::new),
                    new Entry("accept-certificate", AcceptCertificateCommand::new),
                    new Entry("completion", CompletionCommand::new));

    private Subcommands() {}

    static List<String> names() {
        return ALL.stream().map(Entry::name).toList();
    }

    /// Adds only the subcommand that the arguments begin with, since picocli takes time to inspect
    /// each. Adds all if they begin with none.
    static void addNeeded(CommandLine root, List<String> arguments) {
        if (arguments.isEmpty() || !names().contains(arguments.getFirst())) {
            names().forEach(name -> root.addSubcommand(name, create(name)));
            return;
        }
        var command = create(arguments.getFirst());
        root.addSubcommand(
                arguments.getFirst(),
                arguments.size() > 1 ? narrowed(command, arguments.get(1)) : command);
    }

    /// Returns a group with only the named subcommand, or the whole command if it has no such one.
    private static Object narrowed(Object command, String name) {
        for (var type : command.getClass().getAnnotation(Command.class).subcommands()) {
            if (type.getAnnotation(Command.class).name().equals(name)) {
                return CommandSpec.create().addSubcommand(name, new CommandLine(type));
            }
        }
        return command;
    }

    static Object create(String name) {
        return ALL.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow()
                .factory()
                .get();
    }
}
