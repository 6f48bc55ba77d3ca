package dev.pileus.cli.cluster;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.DaemonLock;
import dev.pileus.cli.base.MemberOption;
import dev.pileus.cli.base.Terminal;
import dev.pileus.cli.base.TextTable;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.RaftRole;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `cluster`: shows the members' database roles and recovers from quorum loss (contract 19.4).
@Command(
        name = "cluster",
        description = "Low-level administration of the cluster's database.",
        subcommands = {
            MembersCommand.ListCommand.class,
            MembersCommand.RemoveCommand.class,
            ClusterCommand.ListDatabaseCommand.class,
            ClusterCommand.ShowCommand.class,
            EditCommand.class,
            RecoverCommand.class,
            ClusterCommand.RemoveRaftNodeCommand.class
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
public final class ClusterCommand {

    /// `cluster list-database`: lists the voters, whether or not the daemon is running.
    @Command(
            name = "list-database",
            description = "Writes the addresses of the members that vote on the database.",
            mixinStandardHelpOptions = true)
    static final class ListDatabaseCommand implements Runnable {
        @Mixin private final MemberOption directory = new MemberOption();
        @Mixin private final Terminal console = new Terminal();

        @Override
        public void run() {
            try (var member = LocalMember.open(directory.path())) {
                var addresses =
                        member.holders().stream()
                                .filter(holder -> holder.role() == RaftRole.VOTER)
                                .map(holder -> List.of(holder.address()))
                                .toList();
                console.print(new TextTable(List.of("ADDRESS"), addresses).text());
            }
        }
    }

    /// `cluster remove-raft-node`: removes a lost member from the Raft group. Needs a running
    /// daemon.
    @Command(
            name = "remove-raft-node",
            description =
                    "Takes the part in the database from a lost member, or from what is left of one.",
            mixinStandardHelpOptions = true)
    static final class RemoveRaftNodeCommand implements Runnable {
        private static final String WARNING =
                """
                You should run this only when a member that is lost still counts in the database and
                "incus cluster remove NAME --force" does not help.

                """;

        @Mixin private final MemberOption directory = new MemberOption();
        @Mixin private final Terminal console = new Terminal();

        @Parameters(paramLabel = "ADDRESS", description = "host:port of the lost member, or its id")
        private String address = "";

        @Option(
                names = {"-q", "--quiet"},
                description = "do not ask")
        private boolean quiet;

        @Override
        public void run() {
            if (address.isBlank()) {
                throw new CommandException("No raft node is named: host:port or an id");
            }
            try (var member = directory.open()) {
                // Lists the members only to fail before the confirmation prompt if the daemon is
                // not running.
                member.members().list();
                confirm();
                member.internal().delete("cluster", "raft-node", address);
            }
        }

        private void confirm() {
            if (quiet) {
                return;
            }
            console.print(WARNING);
            if (!console.dialogue().confirm("Do you want to proceed?")) {
                throw new CommandException("Remove raft node operation aborted");
            }
        }
    }

    /// `cluster show`: prints the database members known to this member. With the daemon stopped,
    /// it also prints the latest log entry of the local replica.
    @Command(
            name = "show",
            description = {
                "Writes the members and their parts in the database as YAML.",
                "While the daemon runs, only those that have a copy of it."
            },
            mixinStandardHelpOptions = true)
    static final class ShowCommand implements Runnable {
        @Mixin private final MemberOption directory = new MemberOption();
        @Mixin private final Terminal console = new Terminal();

        @Override
        public void run() {
            if (DaemonLock.isHeld(directory.path())) {
                try (var member = LocalMember.open(directory.path())) {
                    console.print(new MemberList(member.holders()).yaml());
                }
                return;
            }
            try (var member = StoppedMember.open(directory.path())) {
                console.print(head(member) + member.members().yaml());
            } catch (DatabaseException e) {
                throw new CommandException(String.valueOf(e.getMessage()), e);
            }
        }

        static String head(StoppedMember member) {
            if (!member.hasReplica()) {
                return "# This member has no copy of the database\n\n";
            }
            var last = member.lastEntry();
            return "# Latest log entry: term %d, index %d%n%n".formatted(last.term(), last.index());
        }
    }
}
