package dev.pileus.model.repair.database;

import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.TimeLimit;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.database.Inspection.Attempt;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/// Inspects the other members that answer and have a copy of the database, all at once.
///
/// @param access returns how a member's host is reached; empty if it is not
public record SurvivorInspections(Function<DatabaseMember, Optional<Access>> access) {

    private static final Duration INSPECTION_TIMEOUT = Duration.ofSeconds(40);

    /// Stays below the ten logins from which a bastion's sshd drops some.
    private static final int AT_ONCE = 8;

    /// The shell of a member's host, and the commands that suit its daemon.
    public record Access(CommandShell shell, AdminCommands commands) {}

    /// Returns the diagnosis with the other survivors inspected, and the same latest inspection.
    /// Blocks, and changes nothing.
    public Diagnosis addTo(Diagnosis diagnosis) throws InterruptedException {
        var names = diagnosis.othersWithCopy(true);
        var others =
                diagnosis.members().stream()
                        .filter(member -> names.contains(member.name()))
                        .toList();
        var attempts = new ConcurrentHashMap<String, Attempt>();
        ParallelReads.forEach(
                others,
                AT_ONCE,
                member ->
                        access.apply(member)
                                .ifPresent(way ->
                                        attempts.put(
                                                member.name(), inspect(way, member, diagnosis))));
        var result = diagnosis;
        var unreached = new HashMap<String, Phrase>();
        for (var name : names) {
            switch (attempts.get(name)) {
                case Attempt.Found(var found) when found.isVerified() ->
                        result = result.with(found);
                case Attempt.Found _, Attempt.Unidentified _ ->
                        unreached.put(name, Phrase.of("repair.unidentified"));
                case Attempt.OtherMember(var other) ->
                        unreached.put(name, Phrase.of("repair.otherMember", other.member(), name));
                case Attempt.Failed failed -> unreached.put(name, reason(failed));
                case null -> unreached.put(name, Phrase.of("diagnosis.host.noAccess"));
            }
        }
        return new Diagnosis(result.image(), result.probes(), result.inspections(), unreached)
                .with(diagnosis.latest().orElseThrow());
    }

    private static Phrase reason(Attempt.Failed failed) {
        var words =
                failed.words().isEmpty()
                        ? failed.advice()
                        : Phrase.verbatim(HostReply.shortened(failed.words()));
        return new Phrase.Joined(" ", List.of(failed.headline(), words));
    }

    private static Attempt inspect(Access way, DatabaseMember member, Diagnosis diagnosis) {
        try {
            return TimeLimit.call(
                    INSPECTION_TIMEOUT,
                    () ->
                            Inspection.run(
                                    way.shell(),
                                    way.commands(),
                                    member.name(),
                                    diagnosis.members()));
        } catch (TimeoutException hung) {
            return new Attempt.Failed(
                    Phrase.of("repair.refused"),
                    "",
                    Phrase.of("rollingrun.host.hangs", INSPECTION_TIMEOUT));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }
}
