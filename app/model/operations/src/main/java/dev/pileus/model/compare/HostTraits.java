package dev.pileus.model.compare;

import dev.pileus.model.compare.Trait.Kind;
import dev.pileus.model.text.NaturalOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What `host-traits.sh` has printed on one host.
///
/// @param listAge of the newest package list; empty if the packages were not read
/// @param updatesDaemon whether the daemon's package is among the pending ones
public record HostTraits(
        Map<Trait, String> values, Optional<Duration> listAge, boolean updatesDaemon) {
    /// Separates the user IDs from the group IDs, where they differ.
    static final String GROUP_IDS = " / ";

    public HostTraits {
        values = Map.copyOf(values);
    }

    /// Parses the script's output, and ignores all other lines.
    ///
    /// @param usesIdRanges whether the daemon takes its IDs from `/etc/subuid`, which a snap does
    ///   not
    static HostTraits parse(String output, boolean usesIdRanges) {
        var values = new HashMap<Trait, String>();
        if (usesIdRanges) {
            var users = ranges(all(output, "subuid"));
            var groups = ranges(all(output, "subgid"));
            values.put(
                    new Trait(Kind.ID_RANGE),
                    users.equals(groups) ? users : users + GROUP_IDS + groups);
        }
        for (var line : all(output, "sysctl")) {
            var words = line.split("\\s+", 2);
            values.put(new Trait(Kind.SYSCTL, words[0]), words[words.length - 1]);
        }
        all(output, "running").forEach(running -> values.putAll(kernels(output, running)));
        var age =
                all(output, "lists").stream()
                        .filter(seconds -> seconds.matches("-?\\d{1,12}"))
                        .map(seconds -> Duration.ofSeconds(Math.max(0, Long.parseLong(seconds))))
                        .findFirst();
        var pending = all(output, "pending");
        if (age.isPresent()) {
            values.put(
                    new Trait(Kind.UPDATES),
                    pending.isEmpty() ? Trait.NONE : Integer.toString(pending.size()));
        }
        return new HostTraits(
                values, age, pending.stream().anyMatch(name -> name.matches("(incus|lxd)(-.*)?")));
    }

    private static String ranges(List<String> lines) {
        return lines.isEmpty() ? Trait.UNSET : String.join(", ", lines);
    }

    /// Finds the newest installed kernel of the running one's flavour, and whether a reboot is due.
    private static Map<Trait, String> kernels(String output, String running) {
        var installed =
                all(output, "installed").stream()
                        .filter(version -> version.matches("\\d+\\.\\d.*"))
                        .filter(version -> flavour(version).equals(flavour(running)))
                        .max(NaturalOrder.IGNORING_CASE);
        boolean due =
                !all(output, "reboot").isEmpty()
                        || installed.filter(newest -> isNewer(newest, running)).isPresent();
        var values = new HashMap<Trait, String>();
        installed.ifPresent(newest -> values.put(new Trait(Kind.INSTALLED_KERNEL), newest));
        values.put(new Trait(Kind.REBOOT), due ? Trait.YES : Trait.NO);
        return values;
    }

    static boolean isNewer(String kernel, String other) {
        return NaturalOrder.IGNORING_CASE.compare(kernel, other) > 0;
    }

    /// Returns the end of a kernel's version, such as `-cloud-amd64`.
    private static String flavour(String version) {
        return version.replaceFirst("^[^-]*(-\\d[^-]*)*", "");
    }

    private static List<String> all(String output, String key) {
        var prefix = "pileus:" + key + " ";
        return output.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).replaceAll("\\p{Cc}", " ").strip())
                .toList();
    }
}
