package dev.pileus.model.rolling;

import dev.pileus.model.connections.Route;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/// Implements [HostJobs] with the [JobScripts].
final class ShellJobs implements HostJobs {
    private static final String MARK = JobScripts.MARK;

    private static final Pattern STATE =
            Pattern.compile("^" + MARK + "(absent|running|ended (\\d{1,3}))$", Pattern.MULTILINE);

    private final BiFunction<HostAccess, String, Hosts> hosts;

    /// Creates the jobs with a source of hosts, which takes the access and the state directory.
    ShellJobs(BiFunction<HostAccess, String, Hosts> hosts) {
        this.hosts = hosts;
    }

    static ShellJobs along(Route route) {
        return new ShellJobs((access, directory) -> Hosts.of(route, access, directory));
    }

    /// Returns the path of the database dump on the member's host.
    static String backupFile(RunState run, MemberRun member) {
        return folder(run, member) + "/database.sql";
    }

    static String jobFolder(HostJob job) {
        var step = job.step().name().toLowerCase(Locale.ROOT);
        // Adds a hash of the name, so that members with the same host and state directory get
        // separate job folders.
        int member = job.member().name().hashCode();
        return "%s/%s-%d-%08x"
                .formatted(folder(job.run(), job.member()), step, job.attempt(), member);
    }

    private static String folder(RunState run, MemberRun member) {
        return run.request().stateDirectory(member) + "/pileus-rolling/" + run.id();
    }

    @Override
    public Hosts hosts(RollingRequest request) {
        return hosts.apply(request.access(), request.commands().stateDirectory());
    }

    @Override
    public HostReply bootId(RollingRequest request, MemberRun member) {
        var script = JobScripts.bootId(member.host().command(request.commands().bootId()));
        var reply = hosts(request).run(member.host(), script);
        if (!(reply instanceof HostReply.Succeeded(var output))) {
            return reply;
        }
        return output.lines()
                .filter(line -> line.startsWith(MARK))
                .map(line -> line.substring(MARK.length()).strip())
                .filter(id -> !id.isEmpty())
                .findFirst()
                .<HostReply>map(HostReply.Succeeded::new)
                .orElse(new HostReply.Unusable(Phrase.of("rollingrun.host.noBootId")));
    }

    @Override
    public JobState start(HostJob job) {
        var command = job.member().host().command(job.run().request().template(job.step()));
        if (job.step() == Step.BACKUP) {
            command = JobScripts.backup(backupFile(job.run(), job.member()), command);
        }
        return report(job, JobScripts.start(jobFolder(job), command));
    }

    @Override
    public JobState poll(HostJob job) {
        return report(job, JobScripts.report(jobFolder(job)));
    }

    /// Returns a job's state. A backup has succeeded only if a second script finds its file.
    private JobState report(HostJob job, String script) {
        var state = readState(job, script);
        if (job.step() != Step.BACKUP || !hasSucceeded(state)) {
            return state;
        }
        var file = readState(job, JobScripts.verifyBackup(backupFile(job.run(), job.member())));
        return hasSucceeded(file) ? state : file;
    }

    private static boolean hasSucceeded(JobState state) {
        return state instanceof JobState.Ended(var code, _) && code == 0;
    }

    private JobState readState(HostJob job, String script) {
        return switch (hosts(job.run().request()).run(job.member().host(), script)) {
            case HostReply.Succeeded(var output) -> parse(output);
            case HostReply.Failure failure -> new JobState.Unreachable(failure.reason());
        };
    }

    private static JobState parse(String output) {
        var state = STATE.matcher(output);
        if (!state.find()) {
            return new JobState.Unreachable(
                    Phrase.of("rollingrun.host.unexpected", HostReply.shortened(output)));
        }
        if (state.group(2) == null) {
            return state.group(1).equals("absent") ? new JobState.Absent() : new JobState.Running();
        }
        var after = output.substring(state.end());
        return new JobState.Ended(
                Integer.parseInt(state.group(2)),
                HostReply.shortened(after.isBlank() ? output.substring(0, state.start()) : after));
    }
}
