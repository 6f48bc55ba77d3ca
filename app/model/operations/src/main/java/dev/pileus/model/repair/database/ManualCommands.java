package dev.pileus.model.repair.database;

import dev.pileus.api.Product;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.repair.database.Diagnosis.Finding;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/// The repairs as commands to type on the members, for users whose console has no shell there.
///
/// @param copy the file name of the database backup
public record ManualCommands(AdminCommands commands, String copy) {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    /// The instructions for carrying out one database repair by hand.
    ///
    /// @param explanation when to use it
    public record Procedure(
            Phrase title, Phrase explanation, List<Remark> cautions, List<Instruction> steps) {}

    /// One step of a manual repair: a text that says what to do on which member, and its commands.
    ///
    /// @param commands for a POSIX shell of root; empty if there is nothing to type
    public record Instruction(Phrase text, List<String> commands) {}

    /// Returns the file name for a database backup that is made at a moment.
    public static String copyAt(Instant moment) {
        return "database-before-repair-" + STAMP.format(moment) + ".tar.gz";
    }

    /// Returns the manual repairs that suit the diagnosis. If the members are unknown, a member's
    /// own report that there is no leader suffices to offer the recovery from quorum loss.
    public List<Procedure> offered(Diagnosis diagnosis) {
        var finding = diagnosis.finding();
        var move = addressChange(commands.edit());
        if (finding == Finding.LOST
                || (diagnosis.members().isEmpty() && diagnosis.reportsNoLeader())) {
            return List.of(recovery(), move);
        }
        return finding == Finding.WORKS || finding == Finding.UNCONFIRMED
                ? List.of(raftNodeRemoval(), move)
                : List.of(move);
    }

    private Procedure recovery() {
        boolean othersFollow = commands.product() == Product.PILEUS;
        var steps = new ArrayList<>(List.of(instruction("compare", commands.show())));
        if (commands.product() == Product.LXD) {
            steps.add(new Instruction(Phrase.of("repair.others.lxd"), List.of()));
        }
        steps.add(
                othersFollow
                        ? new Instruction(Phrase.of("repair.others.pileus"), List.of())
                        : instruction("stopOthers", commands.stop()));
        steps.add(
                instruction(
                        "recover",
                        commands.stop(),
                        commands.backUp(copy),
                        commands.recover(),
                        commands.start()));
        if (!othersFollow) {
            steps.add(instruction("startOthers", commands.start()));
        }
        steps.add(new Instruction(RepairSteps.aftermath(List.of()).sentences(), List.of()));
        return new Procedure(
                Phrase.of("repair.byHand.recovery"),
                Phrase.of("repair.byHand.recovery.explanation"),
                RepairSteps.instancesStop(commands, Phrase.of("repair.byHand.survivor")),
                steps);
    }

    private Procedure raftNodeRemoval() {
        return new Procedure(
                Phrase.of("repair.byHand.leftover"),
                Phrase.of("repair.byHand.leftover.explanation"),
                List.of(),
                List.of(
                        instruction("show", commands.show()),
                        instruction(
                                "forget",
                                commands.backUpRunning(copy),
                                commands.removeRaftNode("ADDRESS"))));
    }

    /// Returns the manual procedure that sets the members' new addresses without opening an editor.
    public Procedure addressChange(NewAddresses wanted) {
        return addressChange(commands.edit(wanted.members()));
    }

    private Procedure addressChange(String edit) {
        var steps = new ArrayList<Instruction>();
        steps.add(instruction("stopAll", commands.stop(), commands.backUp(copy)));
        if (commands.product() == Product.LXD) {
            steps.add(instruction("compare", commands.show()));
            steps.add(instruction("editOne", edit));
            steps.add(instruction("copyArchive", copyArchive(commands)));
            steps.add(instruction("deleteArchive", deleteArchive(commands)));
        } else {
            steps.add(instruction("editAll", edit));
        }
        steps.add(instruction("startAll", commands.start()));
        return new Procedure(
                Phrase.of("repair.recipe.move"),
                Phrase.of("repair.byHand.move.explanation"),
                RepairSteps.instancesStop(commands, Phrase.of("repair.byHand.all")),
                steps);
    }

    /// Returns the commands of [Reconfiguration] as a plan shows them.
    static String lxdScript(AdminCommands commands, String list) {
        return """
        # only on the database member with the highest segment ID in: %s
        %s
        # there, once for each other MEMBER; if there is no archive (LXD before 5.21.3 and 6.2),
        # run the edit on each other member instead
        %s
        # there, after the last copy
        %s\
        """
                .formatted(
                        commands.show(),
                        commands.edit(list),
                        copyArchive(commands),
                        deleteArchive(commands));
    }

    private static String copyArchive(AdminCommands commands) {
        return "scp %1$s root@MEMBER:%1$s".formatted(commands.file(Reconfiguration.ARCHIVE));
    }

    private static String deleteArchive(AdminCommands commands) {
        return "rm -f " + commands.file(Reconfiguration.ARCHIVE);
    }

    private static Instruction instruction(String word, String... commands) {
        return new Instruction(Phrase.of("repair.byHand." + word), List.of(commands));
    }
}
