package dev.pileus.model.compare;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.compare.ComparisonRow.Weight;
import dev.pileus.model.compare.Trait.Kind;
import dev.pileus.model.forecast.start.IdRoom;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides whether a difference matters, and says what follows from it. What differs during a
/// rolling maintenance, or between models of hardware, never matters.
///
/// @param members the traits of those that are compared
record DifferenceRules(ClusterImage image, Map<String, MemberTraits> members, HostReadings hosts) {
    private static final int NAMED = 3;

    /// The values of one trait, with the ways to make a row of them.
    private record Spread(Trait trait, Map<String, String> values) {
        List<String> with(Predicate<String> test) {
            return values.entrySet().stream()
                    .filter(entry -> test.test(entry.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /// Returns the members without the most common value; in a tie, that of the first member.
        List<String> minority() {
            var usual =
                    Collections.max(
                            byValue(values).entrySet(),
                            Comparator.comparingInt(entry -> entry.getValue().size()));
            return with(value -> !value.equals(usual.getKey()));
        }

        /// Returns a row whose text names the members as `{0}`, counts them as `{1}`, and has the
        /// trait's name as `{2}`.
        ComparisonRow row(Weight weight, List<String> named, String key) {
            return row(weight, named, Phrase.of(key, names(named), named.size(), trait.name()));
        }

        ComparisonRow row(Weight weight, List<String> named, Phrase follows) {
            return new ComparisonRow(trait, weight, values, named, follows);
        }

        ComparisonRow usualRow(Weight weight, List<String> named) {
            return row(weight, named, "compare.follows." + trait.kind().name());
        }
    }

    /// Judges the known values of a trait.
    ComparisonRow row(Trait trait, Map<String, String> values) {
        var spread = new Spread(trait, values);
        var pending = pending(spread);
        if (!pending.isEmpty()) {
            return spread.row(
                    Weight.SHOWN,
                    pending,
                    trait.kind() == Kind.REBOOT ? reboot(pending) : updates(spread));
        }
        if (byValue(values).size() < 2) {
            return spread.row(Weight.EQUAL, List.of(), Phrase.verbatim(""));
        }
        return switch (trait.kind()) {
            case PARENT_STATE, BRIDGE_STATE ->
                    spread.usualRow(Weight.MATTERS, spread.with(value -> !value.equals(Trait.UP)));
            case PARENT_MTU, BRIDGE_MTU -> spread.usualRow(Weight.MATTERS, spread.minority());
            case ID_RANGE -> idRange(spread);
            case STORAGE_DRIVER -> driver(spread, Weight.MATTERS, "compare.lacks.storage");
            case INSTANCE_DRIVER -> driver(spread, Weight.SHOWN, "compare.lacks.qemu");
            case KEY -> key(spread);
            case SCHEDULER ->
                    spread.usualRow(Weight.SHOWN, spread.with(value -> !value.equals("all")));
            case CPU_FLAGS ->
                    spread.usualRow(Weight.SHOWN, spread.with(value -> !value.equals(Trait.NONE)));
            case KERNEL_FEATURE, LXC_FEATURE ->
                    spread.usualRow(Weight.SHOWN, spread.with(Trait.NO::equals));
            default -> spread.usualRow(Weight.SHOWN, spread.minority());
        };
    }

    private static List<String> pending(Spread spread) {
        return switch (spread.trait().kind()) {
            case REBOOT -> spread.with(Trait.YES::equals);
            case UPDATES -> spread.with(value -> !value.equals(Trait.NONE));
            default -> List.of();
        };
    }

    /// Names the installed kernel if all these members wait for the same one.
    private Phrase reboot(List<String> waiting) {
        var kernels = waiting.stream().map(this::newerKernel).distinct().toList();
        return kernels.size() == 1 && kernels.getFirst().isPresent()
                ? Phrase.of(
                        "compare.reboot.kernel",
                        names(waiting),
                        waiting.size(),
                        kernels.getFirst().get())
                : Phrase.of("compare.reboot.asked", names(waiting));
    }

    private Optional<String> newerKernel(String member) {
        var traits = members.getOrDefault(member, MemberTraits.NONE);
        var running = traits.value(new Trait(Kind.KERNEL)).orElse("");
        return traits.value(new Trait(Kind.INSTALLED_KERNEL))
                .filter(installed -> HostTraits.isNewer(installed, running));
    }

    private Phrase updates(Spread spread) {
        return listAge(hosts, List.copyOf(spread.values().keySet()));
    }

    /// Says how old the oldest of some members' package lists is.
    static Phrase listAge(HostReadings hosts, List<String> members) {
        var oldest =
                members.stream()
                        .flatMap(member ->
                                Optional.ofNullable(hosts.byMember().get(member)).stream())
                        .flatMap(host -> host.listAge().stream())
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO);
        return Phrase.of("compare.lists", oldest.toDays());
    }

    private static ComparisonRow driver(Spread spread, Weight ifLacked, String lackKey) {
        var lacking = spread.with(Trait.MISSING::equals);
        return lacking.isEmpty()
                ? spread.usualRow(Weight.SHOWN, spread.minority())
                : spread.row(ifLacked, lacking, lackKey);
    }

    private ComparisonRow idRange(Spread spread) {
        long most = image.instances().stream().mapToLong(IdRoom::needed).max().orElse(0);
        var small = spread.with(value -> IdRanges.size(value).orElse(Long.MAX_VALUE) < most);
        if (small.isEmpty()) {
            return spread.usualRow(Weight.SHOWN, spread.minority());
        }
        long least =
                spread.values().values().stream()
                        .flatMapToLong(value -> IdRanges.size(value).stream())
                        .min()
                        .orElseThrow();
        long unfit =
                image.instances().stream()
                        .filter(instance -> IdRoom.needed(instance) > least)
                        .count();
        var key = least < IdRoom.SHARED ? "compare.ids.unprivileged" : "compare.ids.isolated";
        return spread.row(
                Weight.MATTERS,
                small,
                Phrase.of(
                        key,
                        unfit,
                        names(spread.with(value -> IdRanges.size(value).orElse(0) == least))));
    }

    private ComparisonRow key(Spread spread) {
        var unset = spread.with(Trait.UNSET::equals);
        var name = spread.trait().name();
        return switch (name) {
            case "core.bgp_address", "core.bgp_routerid" ->
                    spread.row(
                            announcesBridge() ? Weight.MATTERS : Weight.SHOWN,
                            unset,
                            "compare.key.bgp");
            case "core.metrics_address" -> spread.row(Weight.SHOWN, unset, "compare.key.metrics");
            case "core.https_address" -> spread.row(Weight.SHOWN, unset, "compare.key.clients");
            case "core.dns_address" -> spread.row(Weight.SHOWN, unset, "compare.key.dns");
            case "core.storage_buckets_address" ->
                    spread.row(Weight.SHOWN, unset, "compare.key.buckets");
            default ->
                    name.endsWith("_volume")
                            ? spread.row(Weight.SHOWN, unset, "compare.key.volume")
                            : spread.usualRow(Weight.SHOWN, spread.minority());
        };
    }

    /// Returns whether a bridge has BGP peers. Each member announces its own bridge, whereas only
    /// the gateways announce an OVN network.
    private boolean announcesBridge() {
        return image.definitions().networks().stream()
                .filter(network -> network.type().equals("bridge"))
                .flatMap(network -> network.config().keySet().stream())
                .anyMatch(key -> key.startsWith("bgp.peers."));
    }

    static Map<String, List<String>> byValue(Map<String, String> values) {
        var members = new LinkedHashMap<String, List<String>>();
        values.forEach((member, value) ->
                members.computeIfAbsent(value, _ -> new ArrayList<>()).add(member));
        return members;
    }

    /// Lists the first few members, and counts the rest.
    static Phrase names(List<String> members) {
        return Phrase.firstOf(members, NAMED, ", ");
    }
}
