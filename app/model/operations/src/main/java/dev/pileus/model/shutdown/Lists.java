package dev.pileus.model.shutdown;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Joins, splits and names the lists of a shutdown.
final class Lists {
    private static final int NAMED = 10;

    private Lists() {}

    static List<String> plus(List<String> first, Collection<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    static List<String> minus(List<String> all, Collection<String> removed) {
        var unwanted = Set.copyOf(removed);
        return all.stream().filter(one -> !unwanted.contains(one)).toList();
    }

    static String title(Instance instance) {
        return InstanceKey.of(instance).title();
    }

    static List<String> titles(List<Instance> instances) {
        return instances.stream().map(Lists::title).toList();
    }

    static Phrase named(List<String> names) {
        return Phrase.firstOf(names, NAMED, ", ");
    }

    /// Groups instances by the number in one of their keys, the highest first.
    static List<List<Instance>> byPriority(List<Instance> instances, String key) {
        var groups = new TreeMap<Long, List<Instance>>(Comparator.reverseOrder());
        for (var instance : instances) {
            groups.computeIfAbsent(number(instance, key), _ -> new ArrayList<>()).add(instance);
        }
        return List.copyOf(groups.values());
    }

    /// Returns the number in a key; 0 if it has none.
    static long number(Instance instance, String key) {
        var text = instance.setting(key);
        return text.matches("[+-]?\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
