package dev.pileus.model.resources;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The writable part of a resource that instances share, in one form for all kinds.
///
/// @param fields the keys of each device, and the items of each list by their position from 1; any
///   other field has its value under the empty key
public record SharedConfig(Map<Field, Map<String, String>> fields) {
    public static final SharedConfig EMPTY = new SharedConfig(Map.of());
    public static final Field DESCRIPTION = new Field(Section.DESCRIPTION, "description");

    public SharedConfig {
        fields = Map.copyOf(fields);
    }

    /// The top-level keys of the YAML document.
    public enum Section {
        DEVICES,
        CONFIG,
        /// Any other top-level key, whose list is compared and merged as a whole.
        LISTS,
        DESCRIPTION,
        /// The keys of a network or pool that one member has for itself; not in the document.
        MEMBERS
    }

    /// The unit in which edits are compared and merged: a whole device, a key or the description.
    public record Field(Section section, String name) {
        public static Field ofKey(String key) {
            return new Field(Section.CONFIG, key);
        }

        public static Field ofMember(String member, String key) {
            return new Field(Section.MEMBERS, member + "/" + key);
        }

        /// Returns the member whose key this is; empty for a cluster-wide field.
        public String member() {
            return section == Section.MEMBERS ? name.substring(0, name.indexOf('/')) : "";
        }

        /// Returns the name without the member.
        public String key() {
            return section == Section.MEMBERS ? name.substring(name.indexOf('/') + 1) : name;
        }
    }

    public static SharedConfig of(ConfigUpdate update) {
        return of(update.description(), update.config(), Map.of());
    }

    public static SharedConfig of(ProfileUpdate update) {
        return of(update.description(), update.config(), update.devices());
    }

    /// Omits empty values, which servers treat as unset.
    static SharedConfig of(
            String description,
            Map<String, String> config,
            Map<String, Map<String, String>> devices) {
        var fields = new HashMap<Field, Map<String, String>>();
        fields.put(DESCRIPTION, Map.of("", description));
        config.forEach(
                (key, value) -> fields.put(new Field(Section.CONFIG, key), Map.of("", value)));
        fields.values().removeIf(value -> value.containsValue(""));
        devices.forEach(
                (name, keys) -> fields.put(new Field(Section.DEVICES, name), Map.copyOf(keys)));
        return new SharedConfig(fields);
    }

    /// Returns a field's value; empty if it is not set.
    public Map<String, String> get(Field field) {
        return fields.getOrDefault(field, Map.of());
    }

    /// Returns the value of a key or of the description; empty if it is not set.
    public String value(Field field) {
        return text(get(field));
    }

    /// Returns a copy that has the keys of `own` as those of a member.
    public SharedConfig withMember(String member, SharedConfig own) {
        var all = new HashMap<>(only(field -> !field.member().equals(member)).fields);
        own.section(Section.CONFIG, value -> value)
                .forEach((key, value) -> all.put(Field.ofMember(member, key), value));
        return new SharedConfig(all);
    }

    public SharedConfig only(Predicate<Field> kept) {
        var some = new HashMap<>(fields);
        some.keySet().removeIf(kept.negate());
        return new SharedConfig(some);
    }

    /// Returns what must change to arrive at `after`, devices first.
    public List<FieldChange> changesTo(SharedConfig after) {
        return Stream.concat(fields.keySet().stream(), after.fields.keySet().stream())
                .distinct()
                .filter(field -> !get(field).equals(after.get(field)))
                .sorted(Comparator.comparing(Field::section).thenComparing(Field::name))
                .map(field -> new FieldChange(field, get(field), after.get(field)))
                .toList();
    }

    public SharedConfig with(List<FieldChange> changes) {
        var changed = new HashMap<>(fields);
        changes.forEach(change -> changed.put(change.field(), change.after()));
        changed.values().removeIf(Map::isEmpty);
        return new SharedConfig(changed);
    }

    /// Returns a copy with a further top-level list.
    public SharedConfig withList(String name, List<String> items) {
        var value =
                IntStream.range(0, items.size())
                        .boxed()
                        .collect(Collectors.toMap(index -> String.valueOf(index + 1), items::get));
        return with(List.of(new FieldChange(new Field(Section.LISTS, name), Map.of(), value)));
    }

    public List<String> list(String name) {
        return lists().getOrDefault(name, List.of());
    }

    /// Returns the lists that have items, by name.
    public Map<String, List<String>> lists() {
        return section(Section.LISTS, SharedConfig::items);
    }

    /// Returns the items in the value of a list.
    public static List<String> items(Map<String, String> value) {
        return IntStream.rangeClosed(1, value.size())
                .mapToObj(position -> value.getOrDefault(String.valueOf(position), ""))
                .toList();
    }

    public ConfigUpdate asConfigUpdate() {
        return new ConfigUpdate(
                text(get(DESCRIPTION)), section(Section.CONFIG, SharedConfig::text));
    }

    public ProfileUpdate asProfileUpdate() {
        var plain = asConfigUpdate();
        return new ProfileUpdate(
                plain.description(), plain.config(), section(Section.DEVICES, keys -> keys));
    }

    private static String text(Map<String, String> value) {
        return value.getOrDefault("", "");
    }

    private <T> Map<String, T> section(Section section, Function<Map<String, String>, T> value) {
        return fields.keySet().stream()
                .filter(field -> field.section() == section)
                .collect(Collectors.toMap(Field::name, field -> value.apply(get(field))));
    }
}
