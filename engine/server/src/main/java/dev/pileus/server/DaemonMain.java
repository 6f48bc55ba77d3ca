package dev.pileus.server;

import ch.qos.logback.classic.Logger;
import dev.pileus.client.ThisProgram;
import dev.pileus.database.DatabaseException;
import dev.pileus.runtime.posix.Umask;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.LoggerFactory;

/// Entry point of the daemon. SIGTERM stops only the daemon and leaves its instances running; a
/// client's shutdown request or SIGPWR (host shutdown) stops the instances too.
public final class DaemonMain {
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;

    private DaemonMain() {}

    /// Runs the daemon. If it cannot start, prints the reason in one line and exits with code 1, or
    /// 2 for a usage error.
    public static void main(String[] arguments) throws InterruptedException {
        Carriers.provideAtLeastTwo();
        switch (arguments.length == 1 ? arguments[0] : "") {
            case "-h", "--help" -> System.out.print(DaemonOptions.HELP);
            case "-V", "--version" -> System.out.println("pileus " + ThisProgram.VERSION);
            default -> System.exit(run(arguments));
        }
    }

    private static int run(String[] arguments) throws InterruptedException {
        try {
            run(DaemonOptions.parse(arguments, System.getenv()));
            return 0;
        } catch (IllegalArgumentException wrong) {
            System.err.println("pileus: " + wrong.getMessage());
            System.err.print(DaemonOptions.HELP);
            return WRONG_USAGE;
        } catch (IOException | UncheckedIOException | DatabaseException e) {
            System.err.println("pileus: " + e.getMessage());
            return FAILED;
        }
    }

    private static void run(DaemonOptions options) throws IOException, InterruptedException {
        ((Logger) LoggerFactory.getLogger("dev.pileus")).setLevel(options.logLevel());
        Preloading.start();
        Umask.setUsual();
        var daemon = Daemon.start(options);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(daemon::stop));
        PowerFailure.listen(daemon::shutDown);
        SystemdNotify.ready(System.getenv());
        daemon.awaitShutdown();
        daemon.leaveHost();
    }
}
