package dev.pileus.model.repair.database;

import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Changes the addresses of stopped Incus or LXD members.
///
/// From LXD 5.21.3 and 6.2 on, `lxd cluster edit` runs on one member and writes a recovery archive,
/// which is copied to the other members; they load it when they start. The editing member refuses
/// to start if the archive stays in its database directory. Incus and older LXD write no archive,
/// and need the edit on every member.
///
/// Each member that is done keeps a copy of the archive beside its backup, where LXD ignores it. A
/// new attempt skips those members.
///
/// @param list the member list with the new addresses
/// @param copy the file name of the database backup
record Reconfiguration(List<MovingMember> members, AdminCommands commands, String list, String copy)
        implements Task {
    static final String ARCHIVE = "database/lxd_recovery_db.tar.gz";
    private static final String PATCH = "database/patch.global.sql";
    private static final String OPEN_LOG = "open-log-segment";

    /// The prefix of the output lines that carry the Base64 recovery archive, since `ssh` may print
    /// other lines.
    private static final String DATA = "archive:";

    /// Returns the command that detects a pending `lxd cluster edit` that this repair did not make:
    /// it prints the path of the edit's `patch.global.sql` if so. LXD then refuses both another
    /// edit and a recovery archive.
    static String pendingEdit(AdminCommands commands, String copy) {
        return "if [ ! -e %s ] && [ -e %s ]; then echo %s; fi"
                .formatted(commands.file(copy), commands.file(PATCH), PATCH);
    }

    static boolean isPending(String output) {
        return output.lines().anyMatch(PATCH::equals);
    }

    /// Fails if a stopped member has entries that `cluster show` does not count. They stay in an
    /// open log segment after a kill, so an older copy could pass for the newest and replace them.
    static void requireClosedLog(MovingMember member, AdminCommands commands) {
        var command =
                "head -qc 8 %s/open-* 2> /dev/null | tr -d '\\000' | sed 's/.*/%s/'"
                        .formatted(commands.file("database/global"), OPEN_LOG);
        if (member.run(command).contains(OPEN_LOG)) {
            throw member.failure(Phrase.of("repair.move.killed", commands.start()));
        }
    }

    @Override
    public void run(StepContext context) {
        members.stream()
                .filter(this::hasArchive)
                .findFirst()
                .ifPresentOrElse(this::send, this::edit);
    }

    /// Runs the cluster edit on the member with the newest database copy, and moves the resulting
    /// recovery archive to where the daemon does not find it. Takes the roles from that member,
    /// since voters hand theirs over while they stop.
    private void edit() {
        var newest = newest();
        var source = newest.getKey();
        var current = RaftMembers.parse(list).withRolesOf(newest.getValue().raft());
        source.run(
                "%s && if [ -e %2$s ]; then chmod 600 %2$s && mv %2$s %3$s; fi"
                        .formatted(commands.edit(current), commands.file(ARCHIVE), kept()));
        if (hasArchive(source)) {
            send(source);
        } else {
            RepairSteps.onEach(
                    besides(source),
                    member -> member.run(forgetSpares() + " && " + commands.edit(current)));
        }
    }

    private void send(MovingMember source) {
        var archive = download(source);
        RepairSteps.onEach(besides(source), member -> member.run(upload(), archive));
    }

    private List<MovingMember> besides(MovingMember source) {
        return members.stream().filter(member -> !member.equals(source)).toList();
    }

    /// Returns the command that turns the spares of a member's cached list into stand-bys, just
    /// before the edit replaces that list. A member that stopped early has missed later promotions,
    /// and the edit refuses to make a spare a voter.
    private String forgetSpares() {
        return "echo 'UPDATE raft_nodes SET role = 1 WHERE role = 2;' > "
                + commands.file("database/patch.local.sql");
    }

    /// Returns the member with the newest copy of the database. Compares only after the daemons are
    /// stopped, since a running daemon does not report its open log segment.
    private Map.Entry<MovingMember, Inspection> newest() {
        return members.stream()
                .map(member -> Map.entry(member, inspect(member)))
                .filter(one ->
                        one.getValue().hasCopy()
                                || DatabaseMember.of(one.getKey().before()).hasCopy())
                .max(Comparator.comparing(Map.Entry::getValue, SurvivorAdvice.BEST_LAST))
                .orElseThrow(() -> new FailedException(Phrase.of("repair.move.noCopy")));
    }

    private Inspection inspect(MovingMember member) {
        var output = member.run(commands.show());
        try {
            return new Inspection(
                    member.name(),
                    true,
                    RaftMembers.parse(output),
                    member.shell(),
                    commands,
                    member.run(commands.findCorruptLogs()).contains("corrupt-"));
        } catch (IllegalArgumentException unreadable) {
            throw member.failure(Phrase.verbatim(output));
        }
    }

    private boolean hasArchive(MovingMember member) {
        return member.run("if [ -e %s ]; then echo %s; fi".formatted(kept(), DATA))
                .lines()
                .anyMatch(DATA::equals);
    }

    /// Reads the recovery archive from the member that wrote it, and returns it in Base64.
    private String download(MovingMember source) {
        return source.run("base64 < %s | sed 's/^/%s/'".formatted(kept(), DATA))
                .lines()
                .filter(line -> line.startsWith(DATA))
                .map(line -> line.substring(DATA.length()))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /// Returns the command that reads LXD's recovery archive in Base64 from standard input,
    /// verifies it, and installs it in the member's `database` directory, from which LXD loads it
    /// at its next start.
    private String upload() {
        return """
        [ -e %1$s ] || ( umask 077
          base64 -d > %1$s.new && [ -s %1$s.new ] && tar -tzf %1$s.new > /dev/null &&
          cp %1$s.new %2$s.new && mv %2$s.new %2$s && mv %1$s.new %1$s )\
        """
                .formatted(kept(), commands.file(ARCHIVE));
    }

    private String kept() {
        return commands.file("recovery-for-" + copy);
    }
}
