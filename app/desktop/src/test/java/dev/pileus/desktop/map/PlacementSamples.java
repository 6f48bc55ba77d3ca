package dev.pileus.desktop.map;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.LoadSample;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/// Clusters of virtual machines whose first member is too full and holds both replicas of `db`.
final class PlacementSamples {
    private static final List<String> FIRST_THREE =
            List.of(
                    "1 db-1 16 db",
                    "1 db-2 16 db",
                    "1 search 8",
                    "1 queue 10",
                    "1 web-1 4 web",
                    "2 build 12",
                    "2 cache 6",
                    "2 web-2 4 web",
                    "3 mail 12",
                    "3 web-3 4 web");

    private PlacementSamples() {}

    /// Returns a cluster in three racks, or in four from twelve members on.
    ///
    /// @param more further instances, each as `MEMBER_NUMBER NAME GIB [RULE]`
    static ClusterImage of(int members, String... more) {
        var names = IntStream.rangeClosed(1, members).mapToObj(i -> "node" + i).toList();
        var scene =
                Scene.of(Software.INCUS_NEWEST, names.toArray(String[]::new))
                        .pool("default", "ceph");
        var guests = new ArrayList<>(FIRST_THREE);
        for (int i = 1; i <= members; i++) {
            char rack = (char) ('a' + (i - 1) % (members < 12 ? 3 : 4));
            scene.member("node" + i, "failure_domain", "rack-" + rack);
            scene.member("node" + i, "url", "https://10.0.1." + (10 + i) + ":8443");
            for (int n = 1; i > 3 && n <= 2 + i % 2; n++) {
                guests.add("%d app-%d-%d 8".formatted(i, i, n));
            }
        }
        guests.addAll(List.of(more));
        guests.forEach(line -> scene.add(guest(line.split(" ", -1))));
        var image = scene.image();
        var all = image.instances();
        return MapSamples.mapped(image, member -> loaded(member, image))
                .withInstances(
                        IntStream.range(0, all.size())
                                .mapToObj(i -> addressed(all.get(i), 11 + i))
                                .toList());
    }

    private static Guest guest(String[] words) {
        var guest =
                Guest.running(words[1])
                        .on("node" + words[0])
                        .vm()
                        .with("limits.memory", words[2] + "GiB");
        var live = words[1].equals("search") ? guest : guest.with("migration.stateful", "true");
        return words.length > 3 ? live.with(ApartRules.KEY, words[3]) : live;
    }

    private static Instance addressed(Instance instance, int host) {
        var address = Map.of("family", "inet", "scope", "global", "address", "10.20.0." + host);
        var state = Map.of("network", Map.of("eth0", Map.of("addresses", List.of(address))));
        return instance.withState(Json.mapper().convertValue(state, InstanceState.class));
    }

    private static MemberImage loaded(MemberImage member, ClusterImage image) {
        long gib =
                image.instancesOn(member.name()).stream()
                        .mapToLong(one ->
                                Long.parseLong(one.setting("limits.memory").replace("GiB", "")))
                        .sum();
        double share = gib / 87.0;
        var load =
                new MemberLoad(
                        OptionalDouble.of(16 * share),
                        16,
                        gib << 30,
                        64L << 30,
                        Optional.empty(),
                        Map.of());
        var history =
                IntStream.range(0, 40)
                        .mapToObj(i ->
                                new LoadSample(
                                        Instant.EPOCH, share + Math.sin(i * gib / 60.0) / 14))
                        .toList();
        return new MemberImage(member.member(), Optional.of(load), history, Optional.empty());
    }
}
