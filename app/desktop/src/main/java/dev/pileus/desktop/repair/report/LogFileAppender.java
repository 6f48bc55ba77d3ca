package dev.pileus.desktop.repair.report;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.pileus.desktop.base.StandardError;
import dev.pileus.model.repair.report.ConsoleLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/// Writes all that this process logs to a [ConsoleLog], with whole stack traces.
public final class LogFileAppender extends AppenderBase<ILoggingEvent> {
    private static final String APPENDER = "file";
    private static final String TIME = "yyyy-MM-dd'T'HH:mm:ss.SSSXXX";

    private final ConsoleLog log;
    private final PatternLayout layout = new PatternLayout();

    private LogFileAppender(ConsoleLog log) {
        this.log = log;
    }

    /// Starts the log in a configuration directory. A failure is only printed.
    public static void install(Path configuration, Clock clock) {
        try {
            new LogFileAppender(ConsoleLog.open(configuration)).attach(clock);
        } catch (IOException unwritable) {
            StandardError.print(
                    "no log is written in " + ConsoleLog.folder(configuration) + ": " + unwritable);
        }
    }

    private void attach(Clock clock) throws IOException {
        log.append(
                DateTimeFormatter.ofPattern(TIME).format(OffsetDateTime.now(clock))
                        + " Started "
                        + ConsoleLog.versions());
        setName(APPENDER);
        setContext(root().getLoggerContext());
        layout.setContext(getContext());
        layout.setPattern("%d{" + TIME + "} %-5level [%logger{0}] %msg%n%ex{full}");
        layout.start();
        start();
        root().addAppender(this);
    }

    /// Returns the file that this process writes; empty if it has none.
    static Optional<Path> file() {
        return root().getAppender(APPENDER) instanceof LogFileAppender appender
                ? Optional.of(appender.log.file())
                : Optional.empty();
    }

    private static Logger root() {
        return (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    }

    @Override
    protected void append(ILoggingEvent event) {
        try {
            log.append(layout.doLayout(event));
        } catch (IOException failed) {
            addError("Cannot write " + log.file(), failed);
        }
    }

    @Override
    public void stop() {
        super.stop();
        log.close();
    }
}
