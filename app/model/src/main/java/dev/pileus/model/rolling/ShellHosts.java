package dev.pileus.model.rolling;

import dev.pileus.client.HostAddress;
import dev.pileus.model.connections.Route;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.hosts.MemberShell;
import dev.pileus.model.hosts.OwnAddress;
import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Runs the commands of a rolling maintenance on the members' hosts through a [MemberShell].
final class ShellHosts implements HostRunner {
    private static final String MARK = HostScripts.MARK;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Pattern STATE =
            Pattern.compile("^" + MARK + "(absent|running|ended (\\d{1,3}))$", Pattern.MULTILINE);

    private final Function<String, CommandShell> shells;
    private final Duration patience;

    ShellHosts(Route route) {
        this(new HostRoute(route)::shell, PATIENCE);
    }

    /// Creates a runner that gives up on a shell command after `patience`.
    ///
    /// @param shells returns the shell for an SSH destination; the empty destination is this
    ///   computer
    ShellHosts(Function<String, CommandShell> shells, Duration patience) {
        this.shells = shells;
        this.patience = patience;
    }

    /// Returns the local user and host name as `user@computer`.
    static String thisUser() {
        var user = System.getProperty("user.name", "?");
        try {
            return user + "@" + InetAddress.getLocalHost().getHostName();
        } catch (IOException nameless) {
            return user;
        }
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
        return Templates.directory(run.request(), member) + "/pileus-rolling/" + run.id();
    }

    @Override
    public Reply identify(RollingRequest request, MemberRun member) {
        var directory = Templates.directory(request, member);
        var reply = run(request, member, OwnAddress.command(directory));
        if (!(reply instanceof Reply.Fine(var output))) {
            return reply;
        }
        var found = OwnAddress.parse(output);
        if (found.isEmpty()) {
            return new Reply.Unidentified(Phrase.of("rollingrun.host.unidentified", directory));
        }
        if (HostAddress.tryParse(member.url()).filter(found::contains).isPresent()) {
            return new Reply.Fine("");
        }
        var addresses = found.stream().map(HostAddress::toString).sorted().toList();
        return new Reply.Trouble(
                Phrase.of("rollingrun.host.other", Names.of(addresses), member.url()));
    }

    @Override
    public Reply bootId(RollingRequest request, MemberRun member) {
        var script = HostScripts.bootId(Templates.command(request.commands().bootId(), member));
        var reply = run(request, member, script);
        if (!(reply instanceof Reply.Fine(var output))) {
            return reply;
        }
        return output.lines()
                .filter(line -> line.startsWith(MARK))
                .map(line -> line.substring(MARK.length()).strip())
                .filter(id -> !id.isEmpty())
                .findFirst()
                .<Reply>map(Reply.Fine::new)
                .orElse(new Reply.Trouble(Phrase.of("rollingrun.host.noBootId")));
    }

    @Override
    public JobState start(HostJob job) {
        var command = Templates.command(job.run().request().template(job.step()), job.member());
        if (job.step() == Step.BACKUP) {
            command = HostScripts.backup(backupFile(job.run(), job.member()), command);
        }
        return report(job, HostScripts.start(jobFolder(job), command));
    }

    @Override
    public JobState poll(HostJob job) {
        return report(job, HostScripts.report(jobFolder(job)));
    }

    /// Returns a job's state. A backup has succeeded only if a second script finds its file.
    private JobState report(HostJob job, String script) {
        var state = readState(job, script);
        if (job.step() != Step.BACKUP || !hasSucceeded(state)) {
            return state;
        }
        var file = readState(job, HostScripts.verifyBackup(backupFile(job.run(), job.member())));
        return hasSucceeded(file) ? state : file;
    }

    private static boolean hasSucceeded(JobState state) {
        return state instanceof JobState.Ended(var code, _) && code == 0;
    }

    private JobState readState(HostJob job, String script) {
        return switch (run(job.run().request(), job.member(), script)) {
            case Reply.Fine(var output) -> parse(output);
            case Reply.Trouble(var why) -> new JobState.Unreachable(why);
            case Reply.Unidentified(var why) -> new JobState.Unreachable(why);
        };
    }

    private static JobState parse(String output) {
        var state = STATE.matcher(output);
        if (!state.find()) {
            return new JobState.Unreachable(
                    Phrase.of("rollingrun.host.unexpected", shortened(output)));
        }
        if (state.group(2) == null) {
            return state.group(1).equals("absent") ? new JobState.Absent() : new JobState.Running();
        }
        var after = output.substring(state.end());
        return new JobState.Ended(
                Integer.parseInt(state.group(2)),
                shortened(after.isBlank() ? output.substring(0, state.start()) : after));
    }

    /// Returns the last 1,500 characters of the output, without the control characters that a
    /// terminal would interpret.
    private static String shortened(String output) {
        var plain = output.replaceAll("[\\p{Cc}&&[^\\n\\t]]", "").strip();
        return plain.substring(Math.max(0, plain.length() - 1500));
    }

    @Override
    public Reply run(RollingRequest request, MemberRun member, String script) {
        var host = request.access().of(member.name());
        var destination =
                host.way() == Way.THIS_COMPUTER
                        ? Optional.of("")
                        : Templates.destination(host, member);
        if (destination.isEmpty()) {
            return new Reply.Trouble(Phrase.of("rollingrun.obstacle.destination", member.name()));
        }
        var shell = shells.apply(destination.get());
        var call = new FutureTask<>(() -> shell.run(script, ""));
        Thread.ofVirtual().name("shell-" + member.name()).start(call);
        try {
            return reply(shell, call.get(patience.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException hung) {
            return new Reply.Trouble(Phrase.of("rollingrun.host.hangs", patience));
        } catch (ExecutionException failed) {
            return new Reply.Trouble(
                    Phrase.of("rollingrun.host.noShell", String.valueOf(failed.getCause())));
        } catch (InterruptedException closed) {
            throw RunContext.cancelled();
        } finally {
            call.cancel(true);
        }
    }

    private static Reply reply(CommandShell shell, MemberShell.Result result) {
        if (result.isDone()) {
            return new Reply.Fine(result.output());
        }
        var output = shortened(result.output());
        return new Reply.Trouble(
                shell.hasNoConnection(result)
                        ? shell.refusal()
                                .orElse(Phrase.of("rollingrun.host.ssh", shell.host(), output))
                        : Phrase.of("rollingrun.host.exit", result.exitCode(), output));
    }
}
