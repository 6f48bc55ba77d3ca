package dev.pileus.model.instances.spice;

import dev.pileus.model.text.Phrase;
import java.io.IOException;

/// Ends a SPICE session, for a reason that can be shown to the user.
final class SpiceException extends IOException {
    private static final long serialVersionUID = 1;

    private final String key;
    private final String detail;

    private SpiceException(String key, String detail) {
        super(key + ": " + detail);
        this.key = key;
        this.detail = detail;
    }

    static SpiceException closed() {
        return new SpiceException("screen.end.closed", "");
    }

    static SpiceException truncated() {
        return new SpiceException("screen.end.truncated", "");
    }

    static SpiceException stalled() {
        return new SpiceException("screen.end.stalled", "");
    }

    static SpiceException refused(int code) {
        return new SpiceException("screen.end.refused", Integer.toString(code));
    }

    static SpiceException oversized(String detail) {
        return new SpiceException("screen.end.oversized", detail);
    }

    static SpiceException malformed(String detail) {
        return new SpiceException("screen.end.malformed", detail);
    }

    static SpiceException unsupported(String detail) {
        return new SpiceException("screen.end.unsupported", detail);
    }

    Phrase reason() {
        return Phrase.of(key, detail);
    }
}
