package dev.pileus.model.definitions;

import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Configuration keys that begin with the same word.
///
/// @param name the part before the first dot, such as `ipv4`; empty for keys without a dot
public record OptionGroup(String name, List<ConfigOption> options) {
    private static final List<String> FIRST = List.of("", "ipv4", "ipv6", "dns");

    public OptionGroup {
        options = List.copyOf(options);
    }

    /// Groups the keys whose name or description holds every word of a query, ignoring case. The
    /// groups that users need most come first.
    public static List<OptionGroup> search(List<ConfigOption> options, String query) {
        var words = query.toLowerCase(Locale.ROOT).split("(?U)\\s+", -1);
        return options.stream()
                .filter(option ->
                        Stream.of(words)
                                .allMatch(
                                        (option.key() + " " + option.summary())
                                                        .toLowerCase(Locale.ROOT)
                                                ::contains))
                .collect(
                        Collectors.groupingBy(option ->
                                option.key().substring(0, Math.max(0, option.key().indexOf('.')))))
                .entrySet()
                .stream()
                .map(group -> new OptionGroup(group.getKey(), group.getValue()))
                .sorted(Comparator.comparingInt(OptionGroup::rank).thenComparing(OptionGroup::name))
                .toList();
    }

    private int rank() {
        return FIRST.contains(name) ? FIRST.indexOf(name) : FIRST.size();
    }
}
