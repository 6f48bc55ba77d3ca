package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;

/// A non-modal message, shown as a bar over the activity pane. A success notice ([Tone#OK])
/// disappears after a timeout.
///
/// @param choices the buttons, at most two
public record WindowNotice(Tone tone, Phrase text, List<Choice> choices) {
    /// The title of a choice that undoes the reported change. Ctrl+Z triggers it.
    public static final Phrase UNDO = FollowUp.UNDO;

    /// The title of a choice that only shows details.
    public static final Phrase DETAILS = Phrase.of("plan.details");

    public WindowNotice {
        choices = List.copyOf(choices);
    }

    public static WindowNotice of(Tone tone, Phrase text) {
        return new WindowNotice(tone, text, List.of());
    }

    /// A button of the notice. Pressing it also dismisses the notice.
    public record Choice(Phrase title, Runnable run) {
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
