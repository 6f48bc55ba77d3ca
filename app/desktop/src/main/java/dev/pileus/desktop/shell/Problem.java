package dev.pileus.desktop.shell;

import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;

/// A failure, described so that the user can act on it. Never contains a stack trace.
///
/// @param title what was tried: "node3 was not evacuated"
/// @param words the original error message of the server or the operating system
/// @param facts the context: member, request, time
/// @param advice what to do next
public record Problem(Phrase title, String words, List<Fact> facts, Optional<Phrase> advice) {
    public Problem {
        facts = List.copyOf(facts);
    }

    /// One labelled detail of a failure, such as the member, the request or the time.
    public record Fact(Phrase name, Phrase value) {}
}
