package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.actions.Entity;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.theme.Tone;
import java.util.List;
import java.util.Optional;

/// Something that happened and that the user should see without being stopped.
///
/// @param choices what can be done about it, at most two
public record Notice(Tone tone, Phrase text, List<Choice> choices) {
    /// The title of a choice that takes back what the notice tells of. Ctrl+Z chooses it.
    public static final Phrase UNDO = Phrase.of("plan.undo");

    /// The title of a choice that only shows more.
    public static final Phrase DETAILS = Phrase.of("plan.details");

    public Notice {
        choices = List.copyOf(choices);
    }

    public static Notice of(Tone tone, Phrase text) {
        return new Notice(tone, text, List.of());
    }

    /// A button of the notice. The notice leaves when it is pressed.
    public record Choice(Phrase title, Runnable run) {
        /// Does what an action of the console does; empty when there is none of that id.
        public static Optional<Choice> of(Actions actions, String id) {
            return actions.all().stream()
                    .filter(action -> action.id().equals(id))
                    .map(action ->
                            new Choice(
                                    action.title(),
                                    () -> action.run().accept(new Entity.Console())))
                    .findFirst();
        }
    }
}
