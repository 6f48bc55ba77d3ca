package dev.pileus.model.repair.database;

import dev.pileus.client.HostAddress;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.OwnAddress;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.repair.RaftMembers.Holder;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The Raft configuration read from one member's disk, with the shell and commands used to read it.
/// Repairs use the same shell and commands, so that they act on the member that they name.
///
/// @param isVerified whether the name comes from the member's own database, not from the user
/// @param hasDamagedLog whether its daemon has set a part of the Raft log aside, so that its copy
///   may lack changes however new its last entry is
public record Inspection(
        String member,
        boolean isVerified,
        RaftMembers raft,
        CommandShell shell,
        AdminCommands commands,
        boolean hasDamagedLog) {

    /// How an attempt to inspect a member ended.
    public sealed interface Attempt {
        record Found(Inspection inspection) implements Attempt {}

        /// The database belongs to another member than the one that the user has chosen.
        record OtherMember(Inspection inspection) implements Attempt {}

        /// The inspected database does not identify its member, and the user has chosen none.
        record Unidentified(RaftMembers raft) implements Attempt {}

        /// The member list could not be read.
        ///
        /// @param words the output of the failed command
        record Failed(Phrase headline, String words, Phrase advice) implements Attempt {}
    }

    /// Reads a member's Raft configuration and identifies the member. Blocks, and changes nothing.
    ///
    /// @param chosen the member that the user expects there; empty if none was chosen
    /// @param known the members that the cluster has reported
    public static Attempt run(
            CommandShell shell, AdminCommands commands, String chosen, List<DatabaseMember> known)
            throws IOException, InterruptedException {
        var reply = shell.run(commands.show(), "");
        if (reply instanceof HostReply.Failure failure) {
            return failed(failure, shell.host(), commands.show());
        }
        var shown = output(reply);
        RaftMembers raft;
        try {
            raft = RaftMembers.parse(shown);
        } catch (IllegalArgumentException unreadable) {
            return failed("repair.unreadable", shown);
        }
        if (raft.holders().isEmpty()) {
            return failed("repair.noMembers", shown);
        }
        var own = OwnAddress.parse(output(shell.run(OwnAddress.command(commands), "")));
        var name = identify(own, raft, known);
        boolean damaged = output(shell.run(commands.findCorruptLogs(), "")).contains("corrupt-");
        if (name.isEmpty()) {
            return chosen.isEmpty()
                    ? new Attempt.Unidentified(raft)
                    : new Attempt.Found(
                            new Inspection(chosen, false, raft, shell, commands, damaged));
        }
        var found = new Inspection(name.get(), true, raft, shell, commands, damaged);
        return chosen.isEmpty() || chosen.equals(found.member())
                ? new Attempt.Found(found)
                : new Attempt.OtherMember(found);
    }

    private static String output(HostReply reply) {
        return reply instanceof HostReply.Succeeded(var output) ? output : "";
    }

    private static Attempt failed(HostReply.Failure failure, String host, String command) {
        var unreached = Phrase.of("repair.ssh", host);
        return switch (failure) {
            case HostReply.Exited(_, var output) ->
                    failed("repair.refused", command + "\n" + output);
            case HostReply.NotConnected(_, var output) ->
                    new Attempt.Failed(unreached, output, Phrase.of("repair.ssh.advice", host));
            case HostReply.Refused(var reason) ->
                    new Attempt.Failed(Phrase.of("repair.refused"), "", reason);
            default -> new Attempt.Failed(unreached, "", failure.reason());
        };
    }

    private static Attempt failed(String headline, String output) {
        return new Attempt.Failed(Phrase.of(headline), output, Phrase.of("repair.refused.advice"));
    }

    /// Returns the name of the member with the inspected host's cluster address. Searches the Raft
    /// configuration, then the member list, since a spare may be missing from the former.
    private static Optional<String> identify(
            Set<HostAddress> own, RaftMembers raft, List<DatabaseMember> known) {
        if (own.size() != 1) {
            return Optional.empty();
        }
        var address = own.iterator().next().toString();
        return Stream.concat(
                        raft.holders().stream().filter(holder -> !holder.name().isEmpty()),
                        known.stream().map(one -> new Holder(one.name(), one.url(), one.role())))
                .filter(holder -> holder.isAt(address))
                .map(Holder::name)
                .findFirst();
    }

    /// Fails unless the shell still leads to the member's database. Does nothing if the name was
    /// never verified.
    void requireSameHost(List<DatabaseMember> known) {
        if (isVerified) {
            var own = OwnAddress.parse(RepairSteps.output(shell, OwnAddress.command(commands), ""));
            if (!identify(own, raft, known).equals(Optional.of(member))) {
                throw new StepPlan.FailedException(
                        Phrase.of("repair.otherHost", commands.stateDirectory()));
            }
        }
    }

    /// Returns whether the member is a voter or a stand-by by its own Raft configuration.
    boolean hasCopy() {
        return entry().filter(DatabaseMember::hasCopy).isPresent();
    }

    boolean isVoter() {
        return entry().filter(DatabaseMember::isVoter).isPresent();
    }

    private Optional<DatabaseMember> entry() {
        return raft.holders().stream()
                .map(DatabaseMember::of)
                .filter(holder -> holder.name().equals(member))
                .findFirst();
    }
}
