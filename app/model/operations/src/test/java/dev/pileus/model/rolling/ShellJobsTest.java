package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.rolling.HostJobs.JobState;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the scripts in a real shell, as the present user and in a temporary directory.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The scripts need a POSIX shell")
class ShellJobsTest {
    private final ShellJobs hosts =
            new ShellJobs((access, state) -> new Hosts(access, state, _ -> new OwnShell(), false));

    @TempDir Path directory;

    private final class OwnShell implements CommandShell {
        @Override
        public String host() {
            return "";
        }

        @Override
        public HostReply run(String command, String input)
                throws IOException, InterruptedException {
            var process =
                    new ProcessBuilder("sh", "-c", command)
                            .directory(directory.toFile())
                            .redirectErrorStream(true)
                            .start();
            var output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return HostReply.of(process.waitFor(), output.strip());
        }
    }

    private static MemberRun member(String name) {
        var steps = Map.of(Step.COMMAND, StepState.PENDING, Step.BACKUP, StepState.PENDING);
        return new MemberRun(
                name,
                "https://10.0.0.7:8443",
                MemberRun.Role.SPARE,
                "",
                steps,
                List.of(),
                Optional.empty());
    }

    private RollingRequest request(String command) {
        return FakeConsole.request(Job.COMMAND, List.of("m1"))
                .with(
                        new HostCommands(
                                directory.toString(), command, "", "", "", command, command));
    }

    private HostJobs.HostJob job(Step step, String command, String name) {
        var run = new FakeConsole(new FakeCluster(3), request(command)).run();
        return new HostJobs.HostJob(run, member(name), step);
    }

    private JobState end(HostJobs.HostJob job) {
        hosts.start(job);
        return await().atMost(Duration.ofMinutes(1))
                .until(() -> hosts.poll(job), JobState.Ended.class::isInstance);
    }

    @Test
    void runsAJobOnceHoweverOftenItIsSent() throws IOException {
        var job =
                job(
                        Step.COMMAND,
                        "echo ran >> count; while [ ! -e go ] && [ -e count ]; do sleep 0.1; done; echo 'it is' over; exit 3",
                        "m1");
        assertThat(hosts.poll(job)).isEqualTo(new JobState.Absent());
        assertThat(hosts.start(job)).isEqualTo(new JobState.Running());
        assertThat(hosts.start(job)).isEqualTo(new JobState.Running());

        Files.createFile(directory.resolve("go"));

        assertThat(end(job)).isEqualTo(new JobState.Ended(3, "it is over"));
        assertThat(directory.resolve("count")).hasContent("ran");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a; touch made",
                "$(touch made)",
                "`touch made`",
                "it's \"x\" \\ *",
                "{address}"
            })
    void keepsANameAsTextInAnyQuotes(String name) {
        var ended =
                end(
                        job(
                                Step.COMMAND,
                                "printf '<%s>' {member} \"{member}\" '{member}' {address}",
                                name));

        assertThat(ended)
                .isEqualTo(new JobState.Ended(0, ("<" + name + ">").repeat(3) + "<10.0.0.7>"));
        assertThat(directory.resolve("made")).doesNotExist();
        assertThat(member(name).host().isSafeIn("sh -c 'echo {member}'")).isFalse();
    }

    @Test
    void keepsOnlyACompleteDump() {
        for (var command :
                List.of("true", "echo 'CREATE TABLE x'", "echo 'CREATE TABLE x; COMMIT;'; false")) {
            var job = job(Step.BACKUP, command, "m1");
            assertThat(((JobState.Ended) end(job)).exitCode()).as(command).isEqualTo(1);
            assertThat(Path.of(ShellJobs.backupFile(job.run(), job.member()))).doesNotExist();
        }
        var job = job(Step.BACKUP, "echo 'CREATE TABLE x; COMMIT;'", "m1");
        assertThat(end(job)).isEqualTo(new JobState.Ended(0, ""));
        assertThat(Path.of(ShellJobs.backupFile(job.run(), job.member()))).isNotEmptyFile();
    }

    @Test
    void takesNoBootIdThatIsEmptyOrChangesByItself() {
        assertThat(hosts.bootId(request("echo warning >&2; echo 42"), member("m1")))
                .isEqualTo(new HostReply.Succeeded("42"));
        assertThat(hosts.bootId(request("true"), member("m1")))
                .isInstanceOf(HostReply.Unusable.class);
        assertThat(hosts.bootId(request("echo $$"), member("m1")))
                .isInstanceOf(HostReply.Unusable.class);
    }

    @Test
    void failsABackupWhoseFileIsMissing() throws IOException {
        var job = job(Step.BACKUP, "echo 'CREATE TABLE x; COMMIT;'", "m1");
        var file = ShellJobs.backupFile(job.run(), job.member());
        end(job);

        Files.delete(Path.of(file));

        assertThat(hosts.poll(job))
                .isEqualTo(new JobState.Ended(1, "No complete SQL dump in " + file));
    }
}
