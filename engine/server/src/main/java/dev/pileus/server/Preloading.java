package dev.pileus.server;

import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.options.KeyCatalog;
import dev.pileus.server.http.JsonCodec;
import java.util.Locale;
import java.util.Map;

/// Initializes, on a second thread, what the start of a daemon needs only after it has opened its
/// keys and its local database.
final class Preloading {

    private Preloading() {}

    static void start() {
        Thread.ofPlatform().daemon().name("preloading").start(Preloading::run);
    }

    private static void run() {
        var _ = Locale.getAvailableLocales(); // for Jetty's table of media types
        var _ = JsonCodec.text(new EventHub.LogLine("", "", Map.of()));
        var _ = KeyCatalog.all();
    }
}
