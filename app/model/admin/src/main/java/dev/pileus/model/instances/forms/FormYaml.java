package dev.pileus.model.instances.forms;

import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.SharedConfig.Section;
import dev.pileus.model.resources.edits.YamlDocument;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// A form's draft as YAML, without the `volatile.*` keys and those of single members.
///
/// @param fields the content of the last valid text
/// @param fault why the present text is not valid
public record FormYaml(String text, SharedConfig fields, Optional<Phrase> fault) {
    public static FormYaml of(ConfigForm form) {
        var fields = visible(form.draft());
        return new FormYaml(form.target().yaml(fields), fields, Optional.empty());
    }

    private static SharedConfig visible(FormDraft draft) {
        return draft.edited()
                .only(field ->
                        field.section() != Section.MEMBERS
                                && (!field.name().startsWith("volatile.")
                                        || draft.change(field).isPresent()));
    }

    /// Follows the form, but keeps a text that says the same or is still being corrected.
    public FormYaml following(ConfigForm form) {
        return fault.isPresent() || fields.equals(visible(form.draft())) ? this : of(form);
    }

    public FormYaml typed(String edited, FormTarget<?, ?, ?> target) {
        try {
            var yaml = YamlReader.read(edited);
            var parsed = target.fields(yaml);
            return yaml.get("restore").text().isEmpty()
                    ? new FormYaml(edited, parsed, Optional.empty())
                    : new FormYaml(edited, fields, Optional.of(Phrase.of("config.plan.restores")));
        } catch (YamlException malformed) {
            var words = YamlDocument.words(malformed.fault(), malformed.path());
            return new FormYaml(
                    edited,
                    fields,
                    Optional.of(YamlTyping.explain(edited, malformed.line(), words)));
        }
    }

    /// Applies only what was typed since `earlier`, so that an outdated text reverts nothing.
    public FormDraft applyTo(FormDraft draft, FormYaml earlier) {
        var result = draft;
        for (var change : earlier.fields.changesTo(fields)) {
            var field = change.field();
            if (field.name().startsWith("volatile.")) {
                result =
                        result.with(
                                field,
                                change.after().isEmpty()
                                        ? draft.stored().get(field)
                                        : change.after());
            } else {
                result = result.with(change);
            }
        }
        return result;
    }
}
