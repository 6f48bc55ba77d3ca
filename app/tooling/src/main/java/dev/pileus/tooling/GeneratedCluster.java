package dev.pileus.tooling;

import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.cluster.state.ApartRules;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;

/// A seeded, unevenly filled cluster of virtual machines on shared storage, in the forms that
/// Balance and Ganeti's `hbal` read. Memory is in GiB.
final class GeneratedCluster {
    private static final int[] SIZES = {1, 2, 2, 4, 4, 4, 8, 8, 16};

    private final Map<String, Integer> totals = new LinkedHashMap<>();
    private final Map<String, Machine> machines = new LinkedHashMap<>();

    private record Machine(String name, int memory, String rule, String member) {}

    /// Creates members of two sizes that are about half full. Half of the machines are replicas, in
    /// threes; a third of the replicas start beside the previous one.
    GeneratedCluster(long seed, int members, int instances) {
        var random = new Random(seed);
        var used = new int[members];
        for (int index = 0; index < members; index++) {
            totals.put("m" + index, (random.nextBoolean() ? 9 : 14) * instances / members);
        }
        int at = 0;
        for (int index = 0; index < instances; index++) {
            int memory = SIZES[random.nextInt(SIZES.length)];
            var rule = index % 6 < 3 ? "r" + index / 6 : "";
            boolean beside = !rule.isEmpty() && index % 6 > 0 && random.nextInt(3) == 0;
            while (!beside || used[at] + memory > 0.9 * total("m" + at)) {
                at = Math.min(random.nextInt(members), random.nextInt(members));
                beside = true;
            }
            used[at] += memory;
            machines.put("i" + index, new Machine("i" + index, memory, rule, "m" + at));
        }
    }

    void move(String instance, String member) {
        machines.computeIfPresent(
                instance, (_, old) -> new Machine(old.name, old.memory, old.rule, member));
    }

    /// Returns the number of rules with two replicas on one member.
    long brokenRules() {
        var seen = new HashSet<String>();
        return machines.values().stream()
                .filter(one -> !one.rule.isEmpty() && !seen.add(one.rule + one.member))
                .map(Machine::rule)
                .distinct()
                .count();
    }

    /// Returns the standard deviation of the members' memory shares, in percentage points.
    double spread() {
        var shares =
                used().entrySet().stream()
                        .mapToDouble(one -> 100.0 * one.getValue() / total(one.getKey()))
                        .toArray();
        double mean = Arrays.stream(shares).average().orElse(0);
        return Math.sqrt(
                Arrays.stream(shares).map(one -> Math.pow(one - mean, 2)).average().orElse(0));
    }

    private int total(String member) {
        return totals.getOrDefault(member, 0);
    }

    private Map<String, Integer> used() {
        var used = new LinkedHashMap<String, Integer>();
        totals.keySet().forEach(member -> used.put(member, 0));
        machines.values().forEach(one -> used.merge(one.member, one.memory, Integer::sum));
        return used;
    }

    /// Returns the text format of `htools`. The machines use neither processors nor disks, so that
    /// `hbal` too weighs only rules and memory.
    String ganeti() {
        var text = new StringBuilder("default|g|preferred||\n\n");
        used().forEach((member, used) ->
                text.append(
                        "%s|%s|0|%s|1000000|1000000|64|N|g|1000||N|0|1|1.0\n"
                                .formatted(
                                        member,
                                        total(member) << 10,
                                        (total(member) - used) << 10)));
        text.append('\n');
        machines.values()
                .forEach(one ->
                        text.append(
                                "%s|%s|0|0|running|Y|%s||rbd|%s|0|-|N\n"
                                        .formatted(
                                                one.name,
                                                one.memory << 10,
                                                one.member,
                                                one.rule.isEmpty() ? "" : "apart:" + one.rule)));
        return text.append("\nhtools:iextags:apart\n\n").toString();
    }

    ClusterImage image() {
        var server = Map.of("environment", Map.of("server", "incus"));
        return new ClusterImage(
                Instant.EPOCH,
                new Link.Connected("", true),
                Json.mapper().convertValue(server, Server.class),
                new Cluster("m0", true, List.of()),
                used().entrySet().stream()
                        .map(one -> member(one.getKey(), one.getValue()))
                        .toList(),
                List.of(),
                machines.values().stream().map(GeneratedCluster::instance).toList(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                ClusterDefinitions.NONE,
                Set.of(),
                Observations.NONE);
    }

    private MemberImage member(String name, long used) {
        var roles = name.equals("m0") ? List.of("database-leader", "database") : List.of();
        var member =
                Map.of(
                        "server_name",
                        name,
                        "status",
                        "Online",
                        "architecture",
                        "x86_64",
                        "roles",
                        roles);
        var load =
                new MemberLoad(
                        OptionalDouble.empty(),
                        64,
                        used << 30,
                        (long) total(name) << 30,
                        Optional.empty(),
                        Map.of());
        return new MemberImage(
                Json.mapper().convertValue(member, ClusterMember.class),
                Optional.of(load),
                List.of(),
                Optional.empty());
    }

    private static Instance instance(Machine one) {
        var config =
                Map.of(
                        "limits.memory",
                        one.memory + "GiB",
                        "migration.stateful",
                        "true",
                        ApartRules.KEY,
                        one.rule);
        return Json.mapper()
                .convertValue(
                        Map.of(
                                "name",
                                one.name,
                                "project",
                                "default",
                                "location",
                                one.member,
                                "type",
                                Instance.VIRTUAL_MACHINE,
                                "architecture",
                                "x86_64",
                                "status_code",
                                StatusCode.RUNNING,
                                "expanded_config",
                                config),
                        Instance.class);
    }
}
