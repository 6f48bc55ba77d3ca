package dev.pileus.desktop.shell;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// A cluster that can be opened.
///
/// @param id identifies the cluster to the code that opens it
/// @param name the display name
/// @param detail product, version and members, or its address
/// @param tone colour of the dot: `OK` connected, `DANGER` not responding, `NEUTRAL` not opened
/// @param mark the label that the user gave the connection, e.g. production
public record ClusterEntry(
        String id, String name, Origin origin, Phrase detail, Tone tone, Optional<Pill> mark) {
    /// Creates an entry without a mark.
    public ClusterEntry(String id, String name, Origin origin, Phrase detail, Tone tone) {
        this(id, name, origin, detail, tone, Optional.empty());
    }

    /// The source of an entry, in the order in which the cluster picker lists them.
    public enum Origin {
        /// A connection saved in this console.
        SAVED,
        /// A sandbox cluster that this console has started.
        SANDBOX,
        /// A remote of the `incus` or `lxc` client, not opened yet.
        FOUND
    }
}
