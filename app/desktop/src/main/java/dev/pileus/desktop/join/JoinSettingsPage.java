package dev.pileus.desktop.join;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.join.token.MemberSettings;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import javafx.scene.Node;

/// Draws the join wizard's page that asks for the new member's values of the member-specific
/// configuration keys.
final class JoinSettingsPage {
    private JoinSettingsPage() {}

    static Node of(JoinWorkflow workflow, Form form) {
        form.explanation(Phrase.of("join.settings", workflow.inputs.server()));
        workflow.inputs.config.forEach((key, value) -> {
            boolean required = MemberSettings.isRequired(workflow.cluster().getValue(), key);
            var prompt = required ? "join.settings.required" : "join.settings.usual";
            form.section(title(key))
                    .code(id(key), value, Phrase.of(prompt))
                    .note(() -> others(workflow, key), workflow.settings);
        });
        return form.node();
    }

    private static Note others(JoinWorkflow workflow, MemberConfigKey key) {
        return new Note(
                Tone.NEUTRAL,
                workflow.settings
                        .get()
                        .map(settings -> settings.describe(key))
                        .orElse(Phrase.of("join.settings.reading")));
    }

    static Phrase title(MemberConfigKey key) {
        var kind = MemberSettings.isOfNetwork(key) ? "join.key.network" : "join.key.pool";
        return Phrase.of(kind, key.key(), key.name());
    }

    static String id(MemberConfigKey key) {
        return "join-key-" + key.name() + "-" + key.key().replace('.', '-');
    }
}
