package dev.pileus.model.history.timeline;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.status.RoleTexts;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// One way in which a member or an instance differs between two moments.
///
/// @param name the member's name, or the instance's title
/// @param instance empty for a change of a member
/// @param before the earlier value: a member, a status, a failure domain, or a list of roles or
///   groups; empty if there is none
/// @param after the later value
public record MapChange(
        Kind kind, String name, Optional<InstanceKey> instance, String before, String after) {
    /// The kinds of change, in the order in which summaries list them. The constant names are
    /// persisted.
    public enum Kind {
        /// The member stopped answering, in any status.
        OFFLINE(Tone.DANGER),
        LEFT(Tone.CAUTION),
        JOINED(Tone.ACCENT),
        EVACUATED(Tone.CAUTION),
        RESTORED(Tone.ACCENT),
        /// The member answers again.
        BACK(Tone.ACCENT),
        /// The member has just failed a request, but does not count as offline.
        FAILING(Tone.CAUTION),
        /// A change of a member's status that is not an evacuation, a restore, or going offline or
        /// back online; for example to Blocked.
        STATUS(Tone.CAUTION),
        LEADER(Tone.ACCENT),
        ROLES(Tone.ACCENT),
        DOMAIN(Tone.ACCENT),
        GROUPS(Tone.ACCENT),
        ADDRESS(Tone.ACCENT),
        MOVED(Tone.ACCENT),
        CREATED(Tone.ACCENT),
        DELETED(Tone.ACCENT),
        STARTED(Tone.ACCENT),
        STOPPED(Tone.ACCENT),
        /// Any other change of an instance's status, such as from or to Error.
        STATE(Tone.ACCENT);

        private final Tone tone;

        Kind(Tone tone) {
            this.tone = tone;
        }

        public Tone tone() {
            return tone;
        }

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns a line such as "web-3 moved from node2 to node5".
    public Phrase words() {
        return Phrase.of("timeline.change." + kind.key(), name, value(before), value(after));
    }

    private Phrase value(String text) {
        if (kind == Kind.ROLES) {
            return RoleTexts.of(List.of(text.split(", ", -1)));
        }
        if (text.isEmpty()) {
            return Phrase.of("timeline.none");
        }
        return switch (kind) {
            case STATUS -> States.ofMember(text);
            case STATE -> States.ofInstance(text);
            default -> Phrase.verbatim(text);
        };
    }
}
