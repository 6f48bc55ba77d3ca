package dev.pileus.desktop;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Collects the warnings of JavaFX's CSS engine, such as a colour that no style sheet defines.
final class StyleWarnings extends Handler {
    /// Held strongly, because `java.util.logging` holds its loggers weakly.
    private static final Logger CSS = Logger.getLogger("javafx.css");

    private final Set<String> messages = ConcurrentHashMap.newKeySet();

    void start() {
        messages.clear();
        CSS.addHandler(this);
    }

    /// Stops collecting, and returns the distinct warnings since [#start].
    List<String> stop() {
        close();
        return List.copyOf(messages);
    }

    @Override
    public void publish(LogRecord entry) {
        if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
            messages.add(entry.getMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        CSS.removeHandler(this);
    }
}
