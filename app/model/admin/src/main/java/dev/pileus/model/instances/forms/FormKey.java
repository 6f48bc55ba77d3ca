package dev.pileus.model.instances.forms;

import dev.pileus.api.ConfigKeys;
import dev.pileus.api.Instance;
import dev.pileus.base.Sizes;
import dev.pileus.model.definitions.ByteSizes;
import dev.pileus.model.definitions.ConfigOptions;
import dev.pileus.model.settings.SecretValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Describes one key of a form.
///
/// @param type as in the metadata, or one that is checked: `size`, `memory`, `count`, or a type of
///   [NetworkValues]
/// @param usual the default, as a value or in the server's words; may be empty
/// @param choices empty for free text
public record FormKey(
        String name,
        Phrase title,
        String type,
        String usual,
        String summary,
        List<String> choices,
        Reach reach) {
    private static final long MIB = 1 << 20;

    public FormKey {
        choices = type.equals("bool") ? List.of("true", "false") : List.copyOf(choices);
    }

    /// When and where a key applies.
    ///
    /// @param liveUpdate and `condition` are the metadata's prose; empty if it has none
    public record Reach(String liveUpdate, String condition, boolean perMember) {
        /// Returns whether the key exists for a type of instance; true for any other text.
        boolean includes(String instanceType) {
            boolean containers = condition.contains("container");
            boolean machines = condition.contains("virtual machine");
            return containers == machines
                    || !instanceType.equals(
                            containers ? Instance.VIRTUAL_MACHINE : Instance.CONTAINER);
        }
    }

    /// Returns a key of which only the name is known.
    public static FormKey plain(String name) {
        return new FormKey(
                name, Phrase.verbatim(name), "", "", "", List.of(), new Reach("", "", false));
    }

    /// Returns the keys of all groups of an entity of the server's metadata, such as `instance`.
    public static List<FormKey> described(ConfigKeys metadata, String entity) {
        return metadata.configs().getOrDefault(entity, Map.of()).keySet().stream()
                .flatMap(group -> described(metadata, entity, group).stream())
                .toList();
    }

    /// Returns the keys of one group, such as `disk` of `devices`; names may be templates.
    public static List<FormKey> described(ConfigKeys metadata, String entity, String group) {
        var found = metadata.configs().getOrDefault(entity, Map.of()).get(group);
        var keys = new ArrayList<FormKey>();
        if (found != null) {
            for (var entry : found.keys()) {
                entry.forEach((name, key) -> keys.add(of(name, key)));
            }
        }
        return keys;
    }

    private static FormKey of(String name, ConfigKeys.Key key) {
        var value = withoutMarkup(key.defaultValue());
        var usual = value.isEmpty() ? withoutMarkup(key.defaultText()) : value;
        return new FormKey(
                name,
                Phrase.verbatim(name),
                withoutMarkup(key.type()),
                usual.matches("-|empty") ? "" : usual,
                withoutMarkup(key.summary()),
                List.of(),
                new Reach(withoutMarkup(key.liveUpdate()), withoutMarkup(key.condition()), false));
    }

    private static String withoutMarkup(String text) {
        return text.replace("`", "").strip();
    }

    static FormKey of(ConfigOptions.ConfigOption option) {
        // What a server fills in at a creation does not apply to a key that is unset afterwards.
        var usual = option.usual().replaceFirst("(^-)? ?\\(initial value on creation.*", "");
        return new FormKey(
                option.key(),
                Phrase.verbatim(option.key()),
                option.type(),
                usual,
                option.summary(),
                List.of(),
                new Reach("", "", option.perMember()));
    }

    /// Returns a copy with a name in words and another kind of input.
    public FormKey shownAs(Phrase words, String input, List<String> values) {
        return new FormKey(name, words, input, usual, summary, values, reach);
    }

    /// Returns the key that results from filling in this template.
    FormKey named(String filled) {
        return new FormKey(filled, Phrase.verbatim(filled), type, usual, summary, choices, reach);
    }

    public boolean takesLines() {
        return type.equals("blob") || name.matches("raw\\..*|.*\\.(\\w+-data|network-config)");
    }

    /// Returns the units that the value may have.
    public Optional<Phrase> units() {
        return isSize() ? Optional.of(Phrase.of("forms.units." + type)) : Optional.empty();
    }

    private boolean isSize() {
        return type.equals("size") || type.equals("memory");
    }

    /// Converts typed text to what servers accept, such as `1.5 GiB` to `1536MiB`. A decimal unit
    /// stays decimal.
    public String normalized(String typed) {
        var text = typed.strip();
        if (!isSize()) {
            return text;
        }
        var compact = text.replace(" ", "");
        var bytes = Sizes.parsePreseed(text);
        if (ByteSizes.isValid(compact) || bytes.orElse(0) < MIB) {
            return compact;
        }
        var upper = compact.toUpperCase(Locale.ROOT);
        if (upper.matches("[\\d.]+[MGTP]B")) {
            return upper.contains(".") ? bytes.getAsLong() / 1_000_000 + "MB" : upper;
        }
        return Sizes.formatPreseed(bytes.getAsLong() / MIB * MIB) + "iB";
    }

    /// Returns why a value cannot be meant. Leaves the types of the metadata to the server, which
    /// accepts more than they say.
    public Optional<Phrase> problem(String value) {
        boolean fits =
                value.isEmpty()
                        || switch (type) {
                            case "size" -> isSize(value);
                            case "memory" -> isSize(value) || value.matches("\\d+%");
                            case "count" -> value.matches("-?\\d+");
                            default -> true;
                        };
        return fits
                ? NetworkValues.problem(type, value)
                : Optional.of(Phrase.of(isSize() ? "forms.problem.size" : "forms.problem.count"));
    }

    /// Refuses a small bare number, which servers would take as bytes.
    private static boolean isSize(String value) {
        return Sizes.parseBytes(value).isPresent() && !value.matches("[1-9]\\d{0,5}");
    }

    /// Returns a value as the form shows it in a sentence: short, and without secrets.
    public Phrase shown(String value) {
        if (type.equals("bool") && choices.contains(value)) {
            return Phrase.of("forms.value." + value);
        }
        return Secrets.isSecret(name, value)
                ? Phrase.of("settings.value.secret")
                : SecretValues.shown("", value);
    }
}
