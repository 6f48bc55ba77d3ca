package dev.pileus.cloud.session;

import dev.pileus.client.ThisProgram;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The first message that a server sends on a connection, and all that it reveals to an
/// unauthenticated peer. Its format is the same in all versions of the protocol.
///
/// @param service [#JOIN] or [#SERVE]
/// @param version the server's version of Pileus
record Greeting(int protocol, String service, String name, String version) {
    static final int PROTOCOL = 1;
    static final String JOIN = "join";
    static final String SERVE = "serve";

    private static final int LONGEST_TEXT = 64;

    Greeting {
        service = printable(service);
        name = printable(name);
        version = printable(version);
    }

    static Greeting of(String service, String name) {
        return new Greeting(PROTOCOL, service, name, ThisProgram.VERSION);
    }

    /// Makes an untrusted peer's text safe for a terminal: short, and without control characters.
    static String printable(@Nullable String text) {
        var plain = Objects.requireNonNullElse(text, "").replaceAll("[^\\p{L}\\p{N}._+~-]", "?");
        return plain.substring(0, Math.min(plain.length(), LONGEST_TEXT));
    }
}
