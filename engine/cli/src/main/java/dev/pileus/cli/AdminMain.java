package dev.pileus.cli;

import dev.pileus.api.UpgradeWait;
import dev.pileus.base.Retry;
import dev.pileus.base.TerminalText;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.DaemonLock;
import dev.pileus.cli.base.MemberOption;
import dev.pileus.cli.base.Terminal;
import dev.pileus.cli.cloud.CloudCommand;
import dev.pileus.cli.cluster.ClusterCommand;
import dev.pileus.cli.init.InitCommand;
import dev.pileus.cli.sandbox.SandboxCommand;
import dev.pileus.cli.sql.SqlCommand;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ThisProgram;
import dev.pileus.cloud.CloudException;
import java.io.PrintWriter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Entry point of the admin tool. An expected failure prints one line and exits with code 1; a
/// usage error exits with code 2.
@Command(
        name = "pileus engine",
        description = "Administers members of our engine on this computer.",
        subcommands = {
            InitCommand.class,
            CloudCommand.class,
            ClusterCommand.class,
            SqlCommand.class,
            AdminMain.WaitreadyCommand.class,
            AdminMain.ShutdownCommand.class,
            SandboxCommand.class
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
public final class AdminMain {
    private AdminMain() {}

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        var line = new CommandLine(new AdminMain()).setCommandName(ThisProgram.ENGINE_COMMAND);
        setVersion(line);
        return line.setExecutionExceptionHandler(
                        (fault, command, result) -> {
                            if (fault instanceof CommandException
                                    || fault instanceof CloudException) {
                                say(command.getErr(), fault.getMessage());
                                return CommandLine.ExitCode.SOFTWARE;
                            }
                            if (fault instanceof ClientException failed) {
                                say(command.getErr(), CommandException.of(failed).getMessage());
                                return CommandLine.ExitCode.SOFTWARE;
                            }
                            throw fault;
                        })
                .setParameterExceptionHandler((wrong, arguments) -> {
                    say(wrong.getCommandLine().getErr(), wrong.getMessage());
                    return CommandLine.ExitCode.USAGE;
                });
    }

    private static void setVersion(CommandLine command) {
        command.getCommandSpec().version("pileus " + ThisProgram.VERSION);
        command.getSubcommands().values().forEach(AdminMain::setVersion);
    }

    private static void say(PrintWriter out, @Nullable String text) {
        out.println(TerminalText.block("pileus: " + text));
        out.flush();
    }

    /// `shutdown`: stops a member's instances and daemon gracefully, and waits for the daemon to
    /// exit.
    @Command(
            name = "shutdown",
            description = "Stops a member's instances and its daemon, and waits for the end.",
            mixinStandardHelpOptions = true)
    public static final class ShutdownCommand implements Runnable {

        @Mixin private final MemberOption directory = new MemberOption();

        @Option(
                names = {"-t", "--timeout"},
                paramLabel = "SECONDS",
                defaultValue = "0",
                description = "wait no longer than so many seconds (else: as long as it takes)")
        private long timeout;

        @Option(
                names = {"-f", "--force"},
                description = "neither evacuate nor wait for running operations")
        private boolean force;

        @Override
        public void run() {
            try (var member = directory.open()) {
                member.internal().shutdown(force);
            } catch (ClientException e) {
                throw new CommandException(String.valueOf(e.getMessage()), e);
            }
            awaitEnd();
        }

        private void awaitEnd() {
            if (!polling(timeout).until(() -> !DaemonLock.isHeld(directory.path()))) {
                throw new CommandException("the daemon has not ended after " + timeout + " s");
            }
        }
    }

    /// `waitready`: returns when the daemon of a member answers.
    @Command(
            name = "waitready",
            description = "Waits until the daemon of a member has started.",
            mixinStandardHelpOptions = true)
    public static final class WaitreadyCommand implements Runnable {

        @Mixin private final MemberOption directory = new MemberOption();

        @Option(
                names = {"-t", "--timeout"},
                paramLabel = "SECONDS",
                defaultValue = "0",
                description = "give up after so many seconds (else: never)")
        private long timeout;

        @Option(
                names = "--allow-blocked",
                description = "also return when the member waits for others to be upgraded")
        private boolean allowBlocked;

        @Mixin private final Terminal console = new Terminal();

        /// The reason of the daemon's last 503 response; empty if it has sent none.
        private String refusal = "";

        @Override
        public void run() {
            if (!polling(timeout).until(this::isReady)) {
                throw new CommandException(
                        refusal.isEmpty()
                                ? "no daemon answers in %s after %d s"
                                        .formatted(directory.path(), timeout)
                                : "not ready after %d s: %s".formatted(timeout, refusal));
            }
        }

        private boolean isReady() {
            try (var member = directory.open()) {
                member.internal().ready();
                return true;
            } catch (ClientException notYet) {
                var text =
                        notYet.failure() instanceof Failure.Refused refused ? refused.text() : "";
                var blocked = UpgradeWait.isRefusal(text);
                if (blocked && !text.equals(refusal)) {
                    console.print(text + "\n");
                }
                refusal = text;
                return blocked && allowBlocked;
            }
        }
    }

    /// Polls for a number of seconds; without a limit unless that is positive.
    private static Retry polling(long seconds) {
        var retry =
                Retry.every(Duration.ofMillis(100))
                        .onInterrupt(() -> new CommandException("interrupted"));
        return seconds > 0 ? retry.within(Duration.ofSeconds(seconds)) : retry;
    }
}
