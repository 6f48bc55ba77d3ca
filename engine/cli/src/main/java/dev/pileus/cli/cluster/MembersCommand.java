package dev.pileus.cli.cluster;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.MemberOption;
import dev.pileus.cli.base.Terminal;
import dev.pileus.cli.base.TextTable;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `cluster list` and `cluster remove` commands, which also work on a member that waits for an
/// upgrade. The stock clients fail there, since they begin with `GET /1.0`.
final class MembersCommand {
    private MembersCommand() {}

    /// `cluster list`: lists the members with their status.
    @Command(
            name = "list",
            description = "Lists the members, also while this one waits for an upgrade.",
            mixinStandardHelpOptions = true)
    static final class ListCommand implements Runnable {
        @Mixin private final MemberOption directory = new MemberOption();
        @Mixin private final Terminal console = new Terminal();

        @Override
        public void run() {
            try (var server = directory.open()) {
                var rows =
                        server.members().list().stream()
                                .map(member ->
                                        List.of(
                                                member.serverName(),
                                                String.join("\n", member.roles()),
                                                member.status().toUpperCase(Locale.ROOT),
                                                member.message()))
                                .toList();
                console.print(
                        new TextTable(List.of("NAME", "ROLES", "STATUS", "MESSAGE"), rows).text());
            }
        }
    }

    /// `cluster remove --force`: deletes a lost member and its records.
    @Command(
            name = "remove",
            description = "Removes a lost member, also while this one waits for an upgrade.",
            mixinStandardHelpOptions = true)
    static final class RemoveCommand implements Runnable {
        @Mixin private final MemberOption directory = new MemberOption();
        @Mixin private final Terminal console = new Terminal();

        @Parameters(paramLabel = "NAME", description = "the lost member")
        private String name = "";

        @Option(
                names = {"-f", "--force"},
                required = true,
                description = "give up its instances and volumes")
        private boolean force;

        @Option(
                names = {"-q", "--quiet"},
                description = "do not ask")
        private boolean quiet;

        @Override
        public void run() {
            if (name.isBlank()) {
                throw new CommandException("No member is named");
            }
            try (var server = directory.open()) {
                // Fetches the member only to fail before the confirmation prompt if it does not
                // exist.
                server.members().get(name);
                confirm();
                server.members().remove(name, force);
            }
        }

        private void confirm() {
            if (quiet) {
                return;
            }
            console.print(
                    """
                    This deletes the member "%s" from the database, with all its instances and volumes.
                    It cannot be undone. Do it only when the member is lost for good.

                    """
                            .formatted(name));
            if (!console.dialogue().confirm("Do you want to proceed?")) {
                throw new CommandException("The member was not removed");
            }
        }
    }
}
