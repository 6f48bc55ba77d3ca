package dev.pileus.model.resources.edits;

import dev.pileus.client.ClientException;
import dev.pileus.client.Versioned;
import dev.pileus.model.resources.edits.YamlDocument.MalformedException;

/// The text in the YAML editor, and the server's version that it is compared with. Immutable.
///
/// The `volatile.*` keys can be left out of the text. They are then sent as the server has them at
/// that moment.
public final class ConfigDraft {
    /// The draft before anything was read.
    public static final ConfigDraft EMPTY =
            new ConfigDraft(Base.of(new Versioned<>("", ""), false), "", false);

    private static final int CHANGED_MEANWHILE = 412;
    private static final int ATTEMPTS = 3;

    /// The server's version of the document, against which the edits are compared.
    ///
    /// @param shown the part of the version that the editor shows
    private record Base(
            Versioned<String> version, boolean showsVolatile, VolatileKeys keys, String shown) {
        static Base of(Versioned<String> version, boolean showsVolatile) {
            var keys = new VolatileKeys(version.value());
            return new Base(
                    version, showsVolatile, keys, showsVolatile ? version.value() : keys.hidden());
        }
    }

    private final Base base;
    private final String text;
    private final boolean conflict;

    private ConfigDraft(Base base, String text, boolean conflict) {
        this.base = base;
        this.text = text;
        this.conflict = conflict;
    }

    private ConfigDraft(Base base) {
        this(base, base.shown(), false);
    }

    public String text() {
        return text;
    }

    /// Returns the server's version of the YAML; like [#text()], it includes the `volatile.*` keys
    /// only if they are shown.
    public String serverText() {
        return base.shown();
    }

    public boolean isChanged() {
        return !text.equals(base.shown());
    }

    /// Returns whether the configuration was changed on the server after editing began.
    public boolean isConflict() {
        return conflict;
    }

    public boolean showsVolatile() {
        return base.showsVolatile();
    }

    public int volatileCount() {
        return base.keys().count();
    }

    public ConfigDraft withText(String edited) {
        return new ConfigDraft(base, edited, conflict);
    }

    /// Shows or hides the volatile keys.
    ///
    /// @throws IllegalStateException if the text has edits, which this would discard
    public ConfigDraft showingVolatile(boolean wanted) {
        if (isChanged()) {
            throw new IllegalStateException("The text has unsent edits");
        }
        return new ConfigDraft(Base.of(base.version(), wanted));
    }

    /// Reads the configuration from the server and returns it as a draft without edits. Blocks.
    public ConfigDraft reload(YamlDocument<?> document) {
        return new ConfigDraft(read(document));
    }

    /// Sends the edited YAML, unless the part that the editor shows has changed on the server.
    /// Blocks.
    ///
    /// @return a draft of the saved version; or, on a conflict, a draft with this text, which
    ///   overwrites the other change if it is applied again
    public <T extends Record> ConfigDraft apply(YamlDocument<T> document)
            throws MalformedException {
        // Parses the text before volatile keys are added, so that an error has the line numbers
        // that the editor shows.
        document.parse(text);
        for (int attempt = 1; ; attempt++) {
            var newest = read(document);
            var etag = newest.version().etag();
            if (!etag.equals(base.version().etag()) && !newest.shown().equals(base.shown())) {
                return new ConfigDraft(newest, text, true);
            }
            try {
                var whole = showsVolatile() ? text : newest.keys().addTo(text);
                document.write().accept(document.parse(whole), etag);
                return reload(document);
            } catch (ClientException refusal) {
                if (!refusal.isRefusal(CHANGED_MEANWHILE) || attempt == ATTEMPTS) {
                    throw refusal;
                }
            }
        }
    }

    private Base read(YamlDocument<?> document) {
        return Base.of(document.load(), showsVolatile());
    }
}
