package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;

/// A non-modal message, shown on one line at the lower edge; what does not fit lies behind a link,
/// so the text must begin with what matters. A success notice ([Tone#OK]) disappears after a
/// timeout.
///
/// @param choices the buttons, at most two
public record WindowNotice(Tone tone, Phrase text, List<Choice> choices) {

    public WindowNotice {
        choices = List.copyOf(choices);
    }

    public static WindowNotice of(Tone tone, Phrase text) {
        return new WindowNotice(tone, text, List.of());
    }

    /// Returns this notice for a window that no longer shows its cluster: named, and without
    /// buttons.
    public WindowNotice from(String cluster) {
        return of(tone, new Phrase.Joined(": ", List.of(Phrase.verbatim(cluster), text)));
    }

    /// A button of the notice. Pressing it also dismisses the notice.
    public record Choice(Phrase title, Role role, Runnable run) {
        /// What a button means to the window, whatever its title.
        public enum Role {
            /// Undoes the reported change. Ctrl+Z triggers it.
            UNDO,
            /// Only shows details, so a newer notice may replace a success notice that has it.
            DETAILS,
            OTHER
        }

        public Choice(Phrase title, Runnable run) {
            this(title, Role.OTHER, run);
        }

        public static Choice details(Runnable show) {
            return new Choice(Phrase.of("plan.details"), Role.DETAILS, show);
        }

        /// Returns a choice that runs the console action with this ID; empty if there is none.
        public static Optional<Choice> of(Actions actions, String id) {
            return actions.all().stream()
                    .filter(action -> action.id().equals(id))
                    .map(action ->
                            new Choice(
                                    action.title(),
                                    () -> actions.perform(action, new Entity.Console())))
                    .findFirst();
        }
    }
}
