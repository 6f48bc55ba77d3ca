package dev.pileus.command;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus maintain`: the rolling maintenance of a cluster.
@Command(
        name = "maintain",
        description = {
            "Reboots or updates members, or runs a command on them, in turn.",
            "Exits with 0 when done, 1 on failure, 3 if the run is paused and can be resumed, 4 if it is refused or not confirmed, and 5 if it was stopped or steps were skipped."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            MaintainCommand.Reboot.class,
            MaintainCommand.Update.class,
            MaintainCommand.Run.class,
            SavedRunCommands.Status.class,
            SavedRunCommands.Resume.class,
            SavedRunCommands.Stop.class,
            SavedRunCommands.Release.class,
            VersionsCommand.class,
            VerdictCommand.class,
            HostsCommand.class
        })
final class MaintainCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "print this text, and exit")
    boolean help;

    @Command(
            name = "reboot",
            description = "Evacuates, reboots and restores one member after the other.")
    static final class Reboot extends StartRunCommand {
        @Mixin private final MemberSelection selection = new MemberSelection();

        @Override
        Job job() {
            return Job.REBOOT;
        }

        @Override
        List<String> members(ClusterImage image) {
            return selection.in(image);
        }
    }

    @Command(
            name = "update",
            description = "Updates the daemons of all members together, without evacuating them.")
    static final class Update extends StartRunCommand {
        @Option(
                names = "--reboot",
                description =
                        "then upgrade the other packages and reboot, one member after the other")
        boolean reboot;

        @Override
        Job job() {
            return reboot ? Job.UPDATE_AND_REBOOT : Job.UPDATE;
        }

        @Override
        List<String> members(ClusterImage image) {
            return image.memberNames();
        }
    }

    @Command(
            name = "run",
            description =
                    "Runs a command as root on one member after the other, each while it is evacuated.")
    static final class Run extends StartRunCommand {
        @Mixin private final MemberSelection selection = new MemberSelection();

        @Option(
                names = "--command",
                required = true,
                paramLabel = "COMMAND",
                description = "for a POSIX shell; {member} and {address} are filled in")
        String command = "";

        @Option(
                names = "--in-place",
                description = "leave the instances running instead of evacuating")
        boolean inPlace;

        @Override
        Job job() {
            return inPlace ? Job.COMMAND_IN_PLACE : Job.COMMAND;
        }

        @Override
        List<String> members(ClusterImage image) {
            return selection.in(image);
        }

        @Override
        HostCommands complete(HostCommands commands) {
            return commands.withCommand(command);
        }
    }
}
