package dev.pileus.command;

import java.util.List;
import java.util.function.Supplier;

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
                    new Entry("plan", PlanCommand::new),
                    new Entry("apply", ApplyCommand::new),
                    new Entry("maintain", MaintainCommand::new),
                    new Entry("backup", BackupCommand::new),
                    new Entry("copy", CopyCommand::new),
                    new Entry("history", HistoryCommand::new),
                    new Entry("login", LoginCommand::new),
                    new Entry("logout", LogoutCommand::new),
                    new Entry("completion", CompletionCommand::new));

    private Subcommands() {}

    static List<String> names() {
        return ALL.stream().map(Entry::name).toList();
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
