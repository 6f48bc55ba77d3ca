package dev.pileus.cli.cluster;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.MemberOption;
import dev.pileus.cli.base.Terminal;
import dev.pileus.cli.cluster.ClusterCommand.ShowCommand;
import dev.pileus.cli.cluster.StoppedMember.BackupNames;
import dev.pileus.client.ThisProgram;
import dev.pileus.database.DatabaseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `cluster edit`: changes members' addresses or roles while all daemons are stopped.
@Command(
        name = "edit",
        description = {
            "Changes addresses and roles of the database's members: in an editor, or from standard input.",
            "Stop every member first, and make the same change on each before one is started."
        },
        mixinStandardHelpOptions = true)
final class EditCommand implements Runnable {
    private static final String EXPLANATION =
            """
            # The members of the cluster as this member knows them. Addresses (host:port) and roles
            # (voter, stand-by, spare) may change; ids, names and the number of members may not.
            # Make the same change on every member, while all of them are stopped.
            #
            """;

    @Mixin private final MemberOption directory = new MemberOption();
    @Mixin private final Terminal console = new Terminal();

    @Override
    public void run() {
        try (var member = StoppedMember.open(directory.path())) {
            var before = member.members();
            var edit =
                    console.isTerminal()
                            ? byEditor(before, EXPLANATION + ShowCommand.head(member))
                            : edit(before, MemberList.parse(System.in), member);
            if (edit.isEmpty()) {
                console.print("Nothing is changed.\n");
                return;
            }
            var copy = member.backup(BackupNames.name("edit", Clock.systemUTC()));
            member.apply(edit);
            console.print(
                    """
                    Changed on this member (the database as it was: %1$s).
                    Make the same change on every other member before any of them is started:
                      %2$s cluster show   here, into a file
                      %2$s cluster edit   there, from that file
                    """
                            .formatted(copy, ThisProgram.ENGINE_COMMAND));
        } catch (DatabaseException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Computes the change from the current member list to the wanted one. A member without a
    /// database replica knows only the voters and stand-bys, so its list is first completed from
    /// the wanted list, which comes from another member.
    private static MemberListEdit edit(MemberList before, MemberList wanted, StoppedMember member) {
        return MemberListEdit.of(member.hasReplica() ? before : member.extended(wanted), wanted);
    }

    private MemberListEdit byEditor(MemberList before, String head) {
        var text = head + before.yaml();
        while (true) {
            text = Editor.edit(text);
            try {
                return MemberListEdit.of(before, MemberList.parse(text));
            } catch (CommandException e) {
                console.print(e.getMessage() + "\n");
                if (!console.dialogue().confirm("Open the editor again?", true)) {
                    throw e;
                }
            }
        }
    }

    /// Runs the user's editor: `VISUAL`, `EDITOR`, or `vi`.
    static final class Editor {
        private Editor() {}

        /// Opens the text in the editor, waits for the editor to exit, and returns the edited text.
        static String edit(String text) {
            try {
                var file = Files.createTempFile("pileus-cluster-", ".yaml");
                try {
                    Files.writeString(file, text);
                    run(file);
                    return Files.readString(file);
                } finally {
                    Files.deleteIfExists(file);
                }
            } catch (IOException e) {
                throw new CommandException("cannot edit: " + e.getMessage(), e);
            }
        }

        private static void run(Path file) throws IOException {
            var editor =
                    Stream.of(System.getenv("VISUAL"), System.getenv("EDITOR"), "vi")
                            .filter(Objects::nonNull)
                            .filter(name -> !name.isBlank())
                            .findFirst()
                            .orElseThrow();
            // Runs the editor through the shell, since `VISUAL` or `EDITOR` may contain options.
            var command = List.of("sh", "-c", editor + " \"$1\"", "sh", file.toString());
            try {
                if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
                    throw new CommandException("the editor %s ended in failure".formatted(editor));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandException("interrupted", e);
            }
        }
    }
}
