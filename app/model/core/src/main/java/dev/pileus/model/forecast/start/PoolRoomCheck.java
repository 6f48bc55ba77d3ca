package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.state.MeasuredUsage;
import dev.pileus.model.forecast.start.Arrival.Device;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds up the root disks that are copied into a local pool of a target. A disk whose size the
/// server does not report, as on `dir`, gets a share of the space in use on its source.
final class PoolRoomCheck implements StartCheck {
    /// How many times the average an unmeasured disk may be.
    private static final int SKEW = 4;

    /// The most bytes assumed for the disks on a file system that source and target share, as in a
    /// sandbox. Its usage is mostly that of other files.
    private static final long ON_ONE_HOST = 1L << 30;

    private final ClusterImage image;
    private final Map<String, List<Instance>> residents;
    private final Map<Place, Long> reserved = new HashMap<>();
    private final Map<Place, Unmeasured> unmeasured = new HashMap<>();
    private final Map<Route, Integer> sent = new HashMap<>();
    private final Map<String, String> hosts = new HashMap<>();

    private record Place(String member, String pool) {}

    private record Route(Place from, Place to) {}

    /// The disks of unknown size in a pool, and the bytes that they hold at most.
    private record Unmeasured(long disks, long bytes) {}

    PoolRoomCheck(ClusterImage image, Map<String, List<Instance>> residents) {
        this.image = image;
        this.residents = residents;
    }

    @Override
    public boolean coversCopy() {
        return true;
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return route(arrival).stream()
                .flatMap(route -> check(arrival.instance(), route))
                .map(Cause::duringCopy);
    }

    private Stream<Cause> check(Instance instance, Route route) {
        var pool = route.to().pool();
        var room = usage(route.to());
        if (room.isEmpty()) {
            return usage(route.from()).stream().map(_ -> Cause.unread(Hazard.ROOM_UNREAD, pool));
        }
        long free = room.get().total() - room.get().used() - reserved.getOrDefault(route.to(), 0L);
        return size(instance, route) < free
                ? Stream.empty()
                : Stream.of(
                        Cause.possible(
                                measured(instance) > 0 ? Hazard.ROOM : Hazard.ROOM_ESTIMATED,
                                pool));
    }

    @Override
    public void reserve(Arrival arrival) {
        route(arrival)
                .ifPresent(route -> {
                    reserved.merge(route.to(), size(arrival.instance(), route), Long::sum);
                    sent.merge(route, measured(arrival.instance()) > 0 ? 0 : 1, Integer::sum);
                });
    }

    @Override
    public MemberLoad afterArrivals(String member, MemberLoad load) {
        var pools = new HashMap<>(load.pools());
        pools.replaceAll((pool, usage) ->
                new MemberState.Usage(
                        usage.used() + reserved.getOrDefault(new Place(member, pool), 0L),
                        usage.total()));
        return load.using(load.memoryUsed(), pools);
    }

    private Optional<Route> route(Arrival arrival) {
        return image.definitions()
                .pool(rootPool(arrival.devices()))
                .filter(pool -> arrival.moves() && !image.capabilities().storage().isShared(pool))
                .map(pool ->
                        new Route(
                                new Place(arrival.instance().location(), pool.name()),
                                new Place(arrival.target(), pool.name())));
    }

    /// Returns the bytes of a root disk. The first unmeasured disk on a route counts as a large
    /// one, and all of them together as no more than the source holds.
    private long size(Instance instance, Route route) {
        if (measured(instance) > 0) {
            return measured(instance);
        }
        var source = unmeasured.computeIfAbsent(route.from(), this::unmeasured);
        long bytes =
                sharesFileSystem(route) ? Math.min(source.bytes(), ON_ONE_HOST) : source.bytes();
        long average = bytes / Math.max(1, source.disks());
        int earlier = sent.getOrDefault(route, 0);
        if (earlier == 0) {
            return Math.min(bytes, average * SKEW);
        }
        return earlier + SKEW <= source.disks() ? average : 0;
    }

    private Unmeasured unmeasured(Place place) {
        var sizes =
                residents.getOrDefault(place.member(), List.of()).stream()
                        .filter(one -> rootPool(Device.of(one)).equals(place.pool()))
                        .map(this::measured)
                        .toList();
        long used = usage(place).map(MemberState.Usage::used).orElse(0L);
        return new Unmeasured(
                Collections.frequency(sizes, 0L),
                Math.max(0, used - sizes.stream().mapToLong(Long::longValue).sum()));
    }

    private boolean sharesFileSystem(Route route) {
        return usage(route.from())
                        .map(MemberState.Usage::total)
                        .equals(usage(route.to()).map(MemberState.Usage::total))
                && host(route.from()).equals(host(route.to()));
    }

    private String host(Place place) {
        return hosts.computeIfAbsent(
                place.member(),
                name ->
                        image.member(name)
                                .map(one -> one.member().url().replaceFirst(":\\d+$", ""))
                                .orElse(""));
    }

    private long measured(Instance instance) {
        return MeasuredUsage.of(image, instance).rootDisk();
    }

    private Optional<MemberState.Usage> usage(Place place) {
        return image.member(place.member())
                .flatMap(MemberImage::load)
                .map(load -> load.pools().get(place.pool()))
                .filter(usage -> usage.total() > 0);
    }

    private static String rootPool(Stream<Device> devices) {
        return devices.filter(Device::isRoot).map(root -> root.get("pool")).findFirst().orElse("");
    }
}
