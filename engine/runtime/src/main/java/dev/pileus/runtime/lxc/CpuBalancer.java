package dev.pileus.runtime.lxc;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Assigns CPUs to containers by their `limits.cpu`. A list pins a container; a count gets the
/// least used CPUs. Containers are moved only where that evens out the use. Not thread-safe.
final class CpuBalancer {
    private static final Pattern COUNT = Pattern.compile("\\d+");
    private static final Pattern COMMA = Pattern.compile(",");

    /// Above the kernel's largest `NR_CPUS`; bounds the ranges that users may write.
    private static final long MOST_CPUS = 1 << 14;

    /// Each container's `limits.cpu` by its handle, in the order in which they were added.
    private final Map<String, String> wanted = new LinkedHashMap<>();

    private final Map<String, List<Integer>> assigned = new HashMap<>();

    /// Records or changes a container's `limits.cpu`.
    void put(String handle, String limit) {
        wanted.put(handle, limit);
    }

    /// Records a container that already runs on some CPUs.
    void adopt(String handle, String limit, List<Integer> cpus) {
        put(handle, limit);
        assigned.put(handle, cpus);
    }

    void remove(String handle) {
        wanted.remove(handle);
        assigned.remove(handle);
    }

    /// Returns the sorted CPUs of every container, by handle.
    Map<String, List<Integer>> balance(List<Integer> available) {
        var use = new HashMap<Integer, Integer>();
        wanted.forEach((handle, limit) -> {
            var cpus =
                    isCount(limit)
                            ? assigned.getOrDefault(handle, List.of())
                            : pinned(limit, available);
            assigned.put(handle, cpus);
            count(use, cpus, 1);
        });
        // Reassigns CPUs until no container moves. The loop ends: after the first pass, each move
        // lowers the sum of the squared container counts per CPU.
        var moved = true;
        while (moved) {
            moved = false;
            for (var entry : wanted.entrySet()) {
                if (isCount(entry.getValue())) {
                    moved |=
                            choose(
                                    entry.getKey(),
                                    Long.parseLong(entry.getValue()),
                                    available,
                                    use);
                }
            }
        }
        return Map.copyOf(assigned);
    }

    /// Gives a container the least used CPUs, preferring its own, and returns whether it moved.
    private boolean choose(
            String handle, long count, List<Integer> available, Map<Integer, Integer> use) {
        var before = assigned.getOrDefault(handle, List.of());
        count(use, before, -1);
        var after =
                available.stream()
                        .sorted(
                                Comparator.comparing((Integer cpu) -> use.getOrDefault(cpu, 0))
                                        .thenComparing(cpu -> !before.contains(cpu)))
                        .limit(Math.max(1, count))
                        .sorted()
                        .toList();
        count(use, after, 1);
        assigned.put(handle, after);
        return !after.equals(before);
    }

    private static void count(Map<Integer, Integer> use, List<Integer> cpus, int change) {
        cpus.forEach(cpu -> use.merge(cpu, change, Integer::sum));
    }

    private static boolean isCount(String limit) {
        return COUNT.matcher(limit).matches();
    }

    /// Reduces a list to the CPUs that this host has, which matters after a migration. If none
    /// remain, all are used.
    private static List<Integer> pinned(String list, List<Integer> available) {
        var present = parse(list).stream().filter(available::contains).toList();
        return present.isEmpty() ? available : present;
    }

    /// Parses a list such as `0-1,3` into sorted numbers.
    static List<Integer> parse(String list) {
        var cpus = new BitSet();
        COMMA.splitAsStream(list).filter(part -> !part.isEmpty()).forEach(part -> add(part, cpus));
        return cpus.stream().boxed().toList();
    }

    private static void add(String range, BitSet cpus) {
        var ends = range.split("-", -1);
        var first = Math.min(Long.parseLong(ends[0]), MOST_CPUS);
        var last = Math.min(Long.parseLong(ends[ends.length - 1]), MOST_CPUS - 1);
        cpus.set((int) first, (int) Math.max(first, last + 1));
    }

    static String format(List<Integer> cpus) {
        return cpus.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
