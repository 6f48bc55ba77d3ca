package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.state.MemoryReading.Source;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A member's memory in bytes, with its source and its doubt.
///
/// @param used the figure of [MemberLoad#memoryUsed]
/// @param doubt the part of `used` that may be a cache, which shrinks when memory is needed
/// @param zfs whether `used` includes the cache of ZFS, whose size no server reports
public record MemberMemory(long used, long total, long doubt, Source source, boolean zfs) {
    /// Returns a member's memory; empty if it is unknown.
    public static Optional<MemberMemory> of(ClusterImage image, String member) {
        return of(image, member, image.instancesOn(member));
    }

    /// Returns the memory of a member whose instances are at hand; empty if it is unknown.
    public static Optional<MemberMemory> of(
            ClusterImage image, String member, List<Instance> residents) {
        return image.member(member)
                .flatMap(MemberImage::load)
                .filter(load -> load.memoryTotal() > 0)
                .map(load -> of(image, member, load, residents));
    }

    private static MemberMemory of(
            ClusterImage image, String member, MemberLoad load, List<Instance> residents) {
        var source = source(image, member);
        boolean zfs =
                image.definitions().pools().stream().anyMatch(pool -> pool.driver().equals("zfs"));
        long doubt =
                zfs || source == Source.STATE
                        ? Math.max(0, load.memoryUsed() - explained(image, member, load, residents))
                        : 0;
        return new MemberMemory(load.memoryUsed(), load.memoryTotal(), doubt, source, zfs);
    }

    private static Source source(ClusterImage image, String member) {
        return image.observations()
                .get(MemoryReading.Sources.class)
                .map(sources -> sources.members().get(member))
                .orElse(Source.RESOURCES);
    }

    /// Returns the memory that instances are known to hold, and that is therefore no cache.
    private static long explained(
            ClusterImage image, String member, MemberLoad load, List<Instance> residents) {
        var source = source(image, member);
        var held = HeldMemory.on(image, member, residents);
        long sum = 0;
        for (var instance : residents) {
            // The state of a container includes its page cache, but not the cache of ZFS.
            long sampled = source == Source.STATE ? 0 : MeasuredUsage.of(image, instance).memory();
            sum += held.getOrDefault(InstanceKey.of(instance), sampled);
        }
        return Math.max(
                sum, load.report().state().map(state -> state.sysinfo().sharedRam()).orElse(0L));
    }

    /// Returns a copy of a member that has more memory in use, or less for negative bytes.
    public static MemberImage grown(MemberImage member, long bytes) {
        if (bytes == 0) {
            return member;
        }
        var load = member.load().map(old -> old.using(old.memoryUsed() + bytes, old.pools()));
        return new MemberImage(
                member.member(),
                load,
                member.loadHistory(),
                member.silentSince(),
                member.reachability(),
                member.otherLeader());
    }

    /// Returns the bytes that are free even if no cache shrinks.
    public long free() {
        return Math.max(0, total - used);
    }

    /// Names the source and the doubt in whole sentences.
    public Phrase explanation() {
        var sentences = new ArrayList<Phrase>();
        sentences.add(
                Phrase.of(
                        switch (source) {
                            case RESOURCES -> "figures.memory.resources";
                            case SHARED_ADDED -> "figures.memory.sharedAdded";
                            case LIMITS_ADDED -> "figures.memory.limitsAdded";
                            case STATE -> "figures.memory.state";
                        }));
        if (doubt > 0) {
            sentences.add(Phrase.of("figures.memory.doubt", new Phrase.Bytes(doubt), cache()));
        }
        return new Phrase.Joined(" ", sentences);
    }

    /// Names the cache that causes the doubt.
    public Phrase cache() {
        if (source != Source.STATE) {
            return Phrase.of("figures.cache.zfs");
        }
        return Phrase.of(zfs ? "figures.cache.both" : "figures.cache.page");
    }
}
