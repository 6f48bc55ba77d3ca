package dev.pileus.runtime.storage.lvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.util.Base64;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/// The program in the [Guest]: reads the unique IDs of tests from a port, one per line, runs each,
/// and answers with a line that holds the [Outcome] and its details in Base64.
final class GuestRunner {
    /// The system property that is true in the guest.
    static final String PROPERTY = "pileus.guest";

    enum Outcome {
        PASSED,
        SKIPPED,
        FAILED
    }

    private GuestRunner() {}

    static void main(String[] arguments) throws IOException {
        var launcher =
                LauncherFactory.create(
                        LauncherConfig.builder()
                                .enableTestEngineAutoRegistration(false)
                                .enableTestExecutionListenerAutoRegistration(false)
                                .enableLauncherSessionListenerAutoRegistration(false)
                                .addTestEngines(new JupiterTestEngine())
                                .build());
        try (var port = new RandomAccessFile(arguments[0], "rw")) {
            port.write("ready\n".getBytes(UTF_8));
            for (var test = port.readLine(); test != null; test = port.readLine()) {
                port.write(run(launcher, test).getBytes(UTF_8));
            }
        }
    }

    private static String run(Launcher launcher, String test) {
        var listener = new SummaryGeneratingListener();
        launcher.execute(
                LauncherDiscoveryRequestBuilder.request().selectors(selectUniqueId(test)).build(),
                listener);
        var summary = listener.getSummary();
        var details = new StringWriter();
        summary.getFailures()
                .forEach(failure ->
                        failure.getException().printStackTrace(new PrintWriter(details, true)));
        Outcome outcome;
        if (summary.getTestsAbortedCount() > 0) {
            outcome = Outcome.SKIPPED;
        } else {
            outcome =
                    summary.getFailures().isEmpty() && summary.getTestsSucceededCount() == 1
                            ? Outcome.PASSED
                            : Outcome.FAILED;
        }
        return outcome
                + " "
                + Base64.getEncoder().encodeToString(details.toString().getBytes(UTF_8))
                + "\n";
    }
}
