package dev.pileus.model.balance;

import dev.pileus.api.Json;
import dev.pileus.api.MemberState;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.MemberReport;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.HeldMemory;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/// A cluster whose members use exactly the memory of their running instances, and whose containers
/// were measured to use their limits, unless a test says otherwise.
public final class Sketch {
    public static final long GIB = 1L << 30;

    public final Scene scene;
    final Map<String, Long> totals = new LinkedHashMap<>();
    final List<Guest> guests = new ArrayList<>();

    /// The GiB that members use besides their instances.
    final Map<String, Long> otherGib = new HashMap<>();

    /// The GiB of shared memory, for the members that report it.
    final Map<String, Long> sharedGib = new HashMap<>();

    /// Creates the members m1, m2 and so on with sizes in GiB; 0 for one whose memory is unknown.
    public Sketch(long... sizes) {
        for (long size : sizes) {
            totals.put("m" + (totals.size() + 1), size * GIB);
        }
        scene = Scene.of(Software.INCUS_NEWEST, totals.keySet().toArray(String[]::new));
    }

    public static Guest container(String name, String member, long gib) {
        return Guest.running(name).on(member).with("limits.memory", gib + "GiB");
    }

    public static Guest live(String name, String member, long gib) {
        return container(name, member, gib).vm().with("migration.stateful", "true");
    }

    public static Guest replica(Guest guest, String rule) {
        return guest.with(ApartRules.KEY, rule);
    }

    public Sketch add(Guest... more) {
        guests.addAll(List.of(more));
        return this;
    }

    public Sketch move(String name, String member) {
        guests.replaceAll(one -> one.name().equals(name) ? one.on(member) : one);
        return this;
    }

    static long bytes(Guest guest) {
        var limit = guest.config().getOrDefault("limits.memory", "0GiB");
        return guest.status() == StatusCode.STOPPED
                ? 0
                : Long.parseLong(limit.replace("GiB", "")) * GIB;
    }

    long used(String member) {
        return guests.stream()
                .filter(one -> one.location().equals(member))
                .mapToLong(Sketch::bytes)
                .sum();
    }

    long total(String member) {
        return totals.getOrDefault(member, 0L);
    }

    public ClusterImage image() {
        var held = new HashMap<InstanceKey, Long>();
        guests.stream()
                .filter(guest -> bytes(guest) > 0)
                .forEach(guest -> held.put(new InstanceKey("default", guest.name()), bytes(guest)));
        return unmeasured().withObservation(new HeldMemory(held));
    }

    ClusterImage unmeasured() {
        var image = scene.image();
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                image.members().stream().map(this::loaded).toList(),
                image.groups(),
                guests.stream().map(Guest::instance).toList(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                image.definitions(),
                image.pending(),
                image.observations());
    }

    private MemberImage loaded(MemberImage member) {
        var pools = member.load().map(MemberLoad::pools).orElse(Map.of());
        var load =
                new MemberLoad(
                        OptionalDouble.of(1),
                        4,
                        used(member.name()) + otherGib.getOrDefault(member.name(), 0L) * GIB,
                        total(member.name()),
                        Optional.empty(),
                        pools);
        var shared = sharedGib.get(member.name());
        if (shared != null) {
            var state =
                    Json.mapper()
                            .convertValue(
                                    Map.of("sysinfo", Map.of("shared_ram", shared * GIB)),
                                    MemberState.class);
            load = load.with(new MemberReport(Optional.of(state), Optional.empty(), Map.of()));
        }
        return new MemberImage(
                member.member(),
                Optional.of(load).filter(one -> one.memoryTotal() > 0),
                List.of(),
                Optional.empty(),
                member.reachability(),
                Optional.empty());
    }
}
