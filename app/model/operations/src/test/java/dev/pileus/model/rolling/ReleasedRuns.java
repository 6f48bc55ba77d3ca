package dev.pileus.model.rolling;

import dev.pileus.api.Product;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// Saves runs that wait for the approval of their second member.
final class ReleasedRuns {
    static final List<Job> JOBS =
            List.of(Job.REBOOT, Job.UPDATE_AND_REBOOT, Job.COMMAND, Job.COMMAND_IN_PLACE);

    private ReleasedRuns() {}

    /// Saves the runs below the given folder.
    static void main(String[] arguments) throws IOException {
        var folder = Files.createDirectories(Path.of(arguments[0], "runs"));
        for (var job : JOBS) {
            var run = pausedMidway(new FakeCluster(3), job).run();
            Files.writeString(folder.resolve(fileName(job)), RunFile.FORMAT.text(run));
        }
    }

    static String fileName(Job job) {
        return job.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".json";
    }

    static FakeConsole pausedMidway(FakeCluster cluster, Job job) {
        var request =
                job.updates()
                        ? RollingRequest.of(job, cluster.names, Product.INCUS)
                        : FakeConsole.request(job, cluster.names);
        var console = new FakeConsole(cluster, request.asking(true));
        while (cluster.done(MemberRun.Step.REBOOT).isEmpty()
                && cluster.done(MemberRun.Step.COMMAND).isEmpty()) {
            console.answer(Choice.APPROVE);
            console.paused();
        }
        return console;
    }
}
