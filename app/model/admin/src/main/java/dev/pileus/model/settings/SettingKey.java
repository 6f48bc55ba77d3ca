package dev.pileus.model.settings;

import dev.pileus.model.cluster.server.LocalKeys;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;

/// The description of a server config key, for display.
///
/// @param type as in the server's metadata, such as `bool`; empty if it is not known
/// @param defaultText the default value, or words that describe it; may be empty
/// @param local whether each member has its own value
public record SettingKey(
        String name, String type, String defaultText, boolean local, Phrase summary) {

    private static final int LONGEST_PROMPT = 24;

    /// Returns a key for which the console has a description of its own.
    public static SettingKey builtIn(String name) {
        return new SettingKey(
                name,
                SettingValues.typeOf(name),
                ServerKeys.defaultOf(name),
                LocalKeys.contains(name),
                Phrase.of("settings.key." + name));
    }

    /// Returns the default value if it is short enough to be an input field's prompt; otherwise
    /// empty.
    public String shortDefault() {
        return defaultText.length() <= LONGEST_PROMPT ? defaultText : "";
    }

    /// Returns whether the values of the key usually have several lines.
    public boolean takesLines() {
        return name.matches(".*(scriptlet|_cert|client_key|platform_key|\\.environment)");
    }

    /// Returns the type, default and scope in one line.
    public Phrase facts() {
        var facts = new ArrayList<Phrase>();
        if (!type.isEmpty()) {
            facts.add(Phrase.verbatim(type));
        }
        if (!defaultText.isEmpty()) {
            facts.add(Phrase.of("settings.facts.default", defaultText));
        }
        facts.add(Phrase.of(local ? "settings.scope.member" : "settings.scope.cluster"));
        return new Phrase.Joined(" · ", facts);
    }
}
