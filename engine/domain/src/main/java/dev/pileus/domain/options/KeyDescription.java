package dev.pileus.domain.options;

/// Documents one configuration key.
///
/// @param entity what has the key, named as in the metadata of Incus: `server`, `network_bridge`
/// @param group the topic within the entity, or the type of a device
/// @param memberSpecific whether each member has its own value
/// @param name `*` and `NAME` stand for any text
/// @param type `string`, `bool`, `integer` or `blob`
/// @param initial the default value, a description of it in parentheses, or empty
/// @param summary one sentence in Markdown
public record KeyDescription(
        String entity,
        String group,
        boolean memberSpecific,
        String name,
        String type,
        String initial,
        String summary) {
    private static final String IGNORED = "No effect: ";

    /// Returns whether the key is accepted but has no effect.
    public boolean isIgnored() {
        return summary.startsWith(IGNORED);
    }

    /// Returns the key's summary without the `No effect: ` prefix that marks an ignored key.
    public String reason() {
        return isIgnored() ? summary.substring(IGNORED.length()) : summary;
    }

    /// Returns the default as Markdown: a value as code, a description as plain text.
    public String initialText() {
        if (initial.startsWith("(")) {
            return initial.substring(1, initial.length() - 1);
        }
        return initial.isEmpty() ? "" : "`" + initial + "`";
    }
}
