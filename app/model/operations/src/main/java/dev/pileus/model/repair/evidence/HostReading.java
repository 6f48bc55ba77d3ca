package dev.pileus.model.repair.evidence;

import dev.pileus.model.text.Phrase;

/// The result of asking a member's host.
public sealed interface HostReading permits HostState, HostReading.Unread {
    /// The console has no way to run commands there.
    HostReading NO_ACCESS = new Unread(Reach.UNKNOWN, Phrase.of("diagnosis.host.noAccess"));

    HostReading UNASKED = new Unread(Reach.UNKNOWN, Phrase.of("diagnosis.host.unasked"));

    /// Whether a host responded at all.
    enum Reach {
        RESPONDS,
        /// It responds and has the member's address, but no database.
        BLANK,
        /// It has no database, since the disk for that is not mounted.
        UNMOUNTED,
        SILENT,
        UNKNOWN
    }

    record Unread(Reach reach, Phrase reason) implements HostReading {
        boolean responds() {
            return reach != Reach.SILENT && reach != Reach.UNKNOWN;
        }
    }
}
