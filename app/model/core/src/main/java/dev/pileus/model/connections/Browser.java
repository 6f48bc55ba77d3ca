package dev.pileus.model.connections;

import dev.pileus.base.Subprocess;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens web pages in the user's browser, or in the program that `BROWSER` names.
///
/// @param command gets the address as its last argument; empty to open nothing
public record Browser(List<String> command) {
    public static final Browser NONE = new Browser(List.of());
    private static final Logger LOG = LoggerFactory.getLogger(Browser.class);

    public Browser {
        command = List.copyOf(command);
    }

    public static Browser ofThisProcess() {
        return of(
                System.getProperty("os.name"),
                Objects.requireNonNullElse(System.getenv("BROWSER"), ""));
    }

    static Browser of(String system, String variable) {
        if (!variable.isBlank()) {
            return variable.strip().equals("none") ? NONE : new Browser(List.of(variable));
        }
        if (system.startsWith("Windows")) {
            // Avoids `cmd /c start`, which would interpret an ampersand in the address.
            return new Browser(List.of("rundll32", "url.dll,FileProtocolHandler"));
        }
        return new Browser(List.of(system.startsWith("Mac") ? "open" : "xdg-open"));
    }

    /// Starts the browser, which may outlive this process, and returns whether it has started.
    public boolean open(URI page) {
        if (command.isEmpty()) {
            return false;
        }
        var words = Stream.concat(command.stream(), Stream.of(page.toASCIIString())).toList();
        try {
            var browser =
                    Subprocess.start(
                                    new ProcessBuilder(words)
                                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                            .redirectError(ProcessBuilder.Redirect.DISCARD))
                            .leavingDaemons();
            Thread.ofVirtual().name("browser").start(new FutureTask<>(() -> browser.await()));
            return true;
        } catch (IOException missing) {
            LOG.debug("No browser was started: {}", missing.getMessage());
            return false;
        }
    }
}
