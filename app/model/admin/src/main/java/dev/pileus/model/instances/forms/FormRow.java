package dev.pileus.model.instances.forms;

import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// One key of a form with its value.
///
/// @param value the resource's own value in the draft; empty if it has none
/// @param stored its own value on the server
/// @param source where the value of the draft comes from
public record FormRow(
        FormKey key,
        String value,
        String stored,
        Optional<ConfigForm.Inherited> inherited,
        Phrase source,
        KeyEffect effect) {
    public boolean isChanged() {
        return !value.equals(stored);
    }

    /// Returns the source and, after an edit, the former value.
    public Phrase origin() {
        var before =
                stored.isEmpty() ? inherited.map(ConfigForm.Inherited::text).orElse("") : stored;
        return isChanged() ? Phrase.of("forms.origin.was", source, key.shown(before)) : source;
    }

    /// Returns what applies while the resource has no value of its own; may be empty text.
    public Phrase placeholder() {
        // A default such as "1GiB (VMs)" holds only for some resources.
        var text =
                inherited
                        .map(ConfigForm.Inherited::text)
                        .orElse(key.usual().contains("(") ? "" : key.usual());
        return text.isEmpty() ? Phrase.verbatim("") : key.shown(text);
    }

    /// Returns the title of the action that removes the resource's own value.
    public Phrase reset() {
        return inherited.isPresent()
                ? Phrase.of("forms.reset.profile", placeholder())
                : Phrase.of("forms.reset.default");
    }

    public Optional<Phrase> problem() {
        return isChanged() ? key.problem(value) : Optional.empty();
    }
}
