package dev.pileus.model.compare;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.compare.Trait.Kind;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Takes the traits that the image already holds: the hardware, and the entry in the member list.
final class HardwareTraits {
    private static final double GIB = 1L << 30;

    private HardwareTraits() {}

    /// Returns the traits of each member. Unpacks every member's resources, so it is too slow for
    /// the FX thread.
    static Map<String, MemberTraits> of(ClusterImage image) {
        boolean hasMachines = image.instances().stream().anyMatch(Instance::isVirtualMachine);
        var values = new HashMap<String, Map<Trait, String>>();
        var flags = new HashMap<String, Set<String>>();
        for (var member : image.members()) {
            var own = listed(member);
            values.put(member.name(), own);
            member.load()
                    .flatMap(load -> load.report().resources())
                    .map(resources -> resources.unpack().at("/cpu/sockets"))
                    .ifPresent(sockets -> {
                        own.put(new Trait(Kind.PROCESSOR), models(sockets));
                        flags.put(member.name(), hasMachines ? flags(sockets) : Set.of());
                    });
            own.values().removeIf(String::isEmpty);
        }
        flags.values().removeIf(Set::isEmpty);
        lackedFlags(image, flags)
                .forEach((member, lacked) ->
                        values.computeIfAbsent(member, _ -> new HashMap<>())
                                .put(new Trait(Kind.CPU_FLAGS), lacked));
        var traits = new HashMap<String, MemberTraits>();
        values.forEach((member, own) -> traits.put(member, MemberTraits.of(own)));
        return traits;
    }

    private static Map<Trait, String> listed(MemberImage member) {
        var own = new HashMap<Trait, String>();
        own.put(new Trait(Kind.SCHEDULER), member.member().scheduler());
        own.put(new Trait(Kind.ARCHITECTURE), member.member().architecture());
        member.load()
                .filter(load -> load.processors() > 0)
                .ifPresent(load ->
                        own.put(new Trait(Kind.THREADS), Integer.toString(load.processors())));
        // Rounds to GiB, since equal computers reserve slightly different amounts.
        member.load()
                .map(load -> Math.round(load.memoryTotal() / GIB) << 30)
                .filter(bytes -> bytes > 0)
                .ifPresent(bytes -> own.put(new Trait(Kind.MEMORY), Long.toString(bytes)));
        return own;
    }

    private static String models(JsonNode sockets) {
        return sockets.valueStream()
                .map(socket -> socket.path("name").asString("").strip())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static Set<String> flags(JsonNode sockets) {
        return sockets.at("/0/cores/0/flags")
                .valueStream()
                .map(flag -> flag.asString(""))
                .collect(Collectors.toSet());
    }

    /// Returns for each member the flags that it lacks, and that another member of its architecture
    /// and of one of its groups has.
    private static Map<String, String> lackedFlags(
            ClusterImage image, Map<String, Set<String>> flags) {
        var offered = new HashMap<String, Set<String>>();
        flags.forEach((member, own) -> {
            for (var circle : circles(image, member)) {
                offered.computeIfAbsent(circle, _ -> new TreeSet<>()).addAll(own);
            }
        });
        var lacked = new HashMap<String, String>();
        flags.forEach((member, own) -> {
            var missing = new TreeSet<String>();
            circles(image, member)
                    .forEach(circle -> missing.addAll(offered.getOrDefault(circle, Set.of())));
            missing.removeAll(own);
            lacked.put(member, missing.isEmpty() ? Trait.NONE : String.join(" ", missing));
        });
        return lacked;
    }

    /// Names the sets of members within which a virtual machine on this one may move.
    private static Collection<String> circles(ClusterImage image, String name) {
        var member = image.member(name).orElseThrow().member();
        var groups = member.groups().isEmpty() ? List.of("default") : member.groups();
        return groups.stream().map(group -> member.architecture() + " " + group).toList();
    }
}
