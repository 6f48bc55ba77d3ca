package dev.pileus.model.balance;

import dev.pileus.api.Instance;
import dev.pileus.model.balance.moves.MoveTerms;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.forecast.MemoryPacking;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/// The members and instances of a cluster as numbers that a move updates in constant time.
///
/// Whether a move fits is judged by cautious estimates, as in its plan. What it gains is judged
/// only by what instances are known to hold.
final class Layout {
    /// What a replica on the same member adds to [Item#crowding]; one in the same domain adds 1.
    static final long SAME_MEMBER = 1 << 24;

    /// The usable members, in the order of the image.
    final List<Host> hosts = new ArrayList<>();

    final List<Item> replicas = new ArrayList<>();
    final boolean hasDomains;

    /// A member's figure that includes a cache. If there is one, shares count only the instances.
    final Optional<MemberMemory> cached;

    /// The share of all usable memory that is in use.
    final double mean;

    private final List<Host> byShare;
    private final List<Host> byFree;

    /// A member.
    static final class Host {
        final int index;
        final String name;
        final String domain;
        final long total;
        final Set<Item> items = new TreeSet<>(Comparator.comparingInt(item -> item.index));
        long used;

        /// The part of `used` that may be a cache.
        final long cache;

        /// The bytes that are evened out, and by how much unmeasured instances may raise or lower
        /// them.
        private long weight;

        private long mayBeMore;
        private long mayBeLess;

        /// Bounds on the needs of all instances that have ever been here.
        private long largest;

        private final BitSet commonTargets = new BitSet();

        private Host(int index, MemberImage member, int members, MoveTerms terms) {
            commonTargets.set(0, members);
            this.index = index;
            name = member.name();
            domain = member.member().failureDomain();
            var memory = terms.memory(name);
            total = memory.map(MemberMemory::total).orElse(0L);
            used = memory.map(MemberMemory::used).orElse(0L);
            cache = memory.map(MemberMemory::doubt).orElse(0L);
            weight = used;
        }

        private void add(Item item) {
            items.add(item);
            largest = Math.max(largest, item.needed);
            commonTargets.and(item.targets);
        }

        private void weighInstancesOnly() {
            weight = items.stream().mapToLong(item -> item.held).sum();
            mayBeMore = items.stream().mapToLong(Item::doubt).sum();
        }

        double share() {
            return (double) weight / total;
        }

        /// Returns by how much the share exceeds that of another member, beyond doubt.
        double lead(Host other) {
            return (double) (weight - mayBeLess) / total
                    - (double) (other.weight + other.mayBeMore) / other.total;
        }

        /// Returns the bytes that are free if all that may be a cache gives way.
        long mostFree() {
            return free() + cache;
        }

        long free() {
            return Math.max(0, total - used);
        }
    }

    /// An instance.
    static final class Item {
        final int index;
        final Instance instance;
        final Host home;
        final BitSet targets;
        final long bytes;
        final long needed;
        final long held;
        final boolean guessed;
        final boolean pinned;
        final boolean restarts;
        final boolean evacuated;

        /// For each of its rules, the number of replicas by host and by the name of the domain.
        private final List<Map<Object, Integer>> counts = new ArrayList<>();

        Host at;

        private Item(int index, Instance instance, Host home, BitSet targets, MoveTerms terms) {
            this.index = index;
            this.instance = instance;
            this.home = home;
            this.targets = targets;
            at = home;
            bytes = terms.bytes(instance);
            needed = terms.needed(instance);
            held = terms.held(instance);
            guessed = terms.isGuessed(instance);
            pinned = terms.isPinned(instance);
            restarts = terms.restarts(instance);
            evacuated = instance.isUp() && terms.isEvacuated(instance);
        }

        /// Returns the weight of the other replicas that the instance meets on a host.
        long crowding(Host host) {
            long sum = 0;
            for (var rule : counts) {
                sum += (rule.getOrDefault(host, 0) - (host == at ? 1 : 0)) * SAME_MEMBER;
                sum += rule.getOrDefault(host.domain, 0) - (host.domain.equals(at.domain) ? 1 : 0);
            }
            return sum;
        }

        /// Returns by how much a move spreads the replicas; negative if it gathers them.
        long spreads(Host to) {
            return crowding(at) - crowding(to);
        }

        /// Returns by how much a move lowers the sum of the shares' squared distances from a mean.
        double evens(Host to, double mean) {
            double out = (double) held / at.total;
            double in = (double) held / to.total;
            return out * (2 * (at.share() - mean) - out) - in * (2 * (to.share() - mean) + in);
        }

        /// Returns by how much a move changes the difference between the two members' shares.
        double shift(Host to) {
            return (double) held / at.total + (double) held / to.total;
        }

        boolean fits(Host to) {
            return needed <= to.free();
        }

        /// Returns the bytes that the instance is known to need on another member.
        long leastNeeded() {
            return instance.isVirtualMachine() ? needed : Math.min(needed, held);
        }

        private long doubt() {
            return guessed ? needed : 0;
        }

        void place(Host to) {
            count(-1);
            weigh(-1);
            at.items.remove(this);
            at = to;
            at.add(this);
            weigh(1);
            count(1);
        }

        private void weigh(int sign) {
            at.used += sign * bytes;
            at.weight += sign * held;
            if (at != home) {
                at.mayBeMore += sign * doubt();
                home.mayBeLess += sign * doubt();
            }
        }

        private void count(int change) {
            for (var rule : counts) {
                rule.merge(at, change, Integer::sum);
                rule.merge(at.domain, change, Integer::sum);
            }
        }
    }

    Layout(ClusterImage image, MoveTerms terms) {
        var all = new HashMap<String, Host>();
        for (var member : image.members()) {
            var host = new Host(all.size(), member, image.members().size(), terms);
            all.put(host.name, host);
            if (terms.isUsable(host.name)) {
                hosts.add(host);
            }
        }
        var apart = ApartRules.of(image);
        var targets = new IdentityHashMap<Set<String>, BitSet>();
        var counts = new HashMap<ApartRules.Rule, Map<Object, Integer>>();
        int index = 0;
        for (var instance : image.instances()) {
            var home = all.get(instance.location());
            if (home != null) {
                var eligible = targets.computeIfAbsent(terms.targets(instance), this::indexes);
                var item = new Item(index++, instance, home, eligible, terms);
                for (var rule : apart.rules(instance)) {
                    item.counts.add(counts.computeIfAbsent(rule, _ -> new HashMap<>()));
                }
                if (!item.counts.isEmpty()) {
                    replicas.add(item);
                }
                item.count(1);
                home.add(item);
            }
        }
        cached =
                hosts.stream()
                        .filter(host -> host.cache > 0)
                        .findFirst()
                        .flatMap(host -> terms.memory(host.name));
        if (cached.isPresent()) {
            hosts.forEach(Host::weighInstancesOnly);
        }
        hasDomains = image.failureDomains().size() > 1;
        mean =
                hosts.stream().mapToDouble(host -> host.weight).sum()
                        / hosts.stream().mapToDouble(one -> one.total).sum();
        byShare = new ArrayList<>(hosts);
        byFree = new ArrayList<>(hosts);
    }

    private BitSet indexes(Set<String> members) {
        var set = new BitSet();
        hosts.stream().filter(one -> members.contains(one.name)).forEach(one -> set.set(one.index));
        return set;
    }

    /// Returns the usable members by rising share. The list is sorted in place, in linear time
    /// after a move.
    List<Host> emptiest() {
        byShare.sort(Comparator.comparingDouble(Host::share).thenComparingInt(one -> one.index));
        return byShare;
    }

    /// Returns the usable members by falling free memory, likewise.
    List<Host> roomiest() {
        byFree.sort(
                Comparator.<Host>comparingLong(one -> -one.free()).thenComparing(one -> one.name));
        return byFree;
    }

    /// Returns the members whose instances the others have no room for.
    List<Host> lacking() {
        var roomiest = roomiest();
        return hosts.stream()
                .filter(one -> !surelyFits(one, roomiest) && lack(one, roomiest) > 0)
                .toList();
    }

    /// Returns whether each instance could have a member to itself, which spares the packing.
    private static boolean surelyFits(Host leaving, List<Host> roomiest) {
        int wanted = leaving.items.size();
        for (var host : roomiest) {
            if (wanted == 0 || host.free() < leaving.largest) {
                break;
            }
            wanted -= host != leaving && leaving.commonTargets.get(host.index) ? 1 : 0;
        }
        return wanted == 0;
    }

    /// Returns the bytes that an evacuation finds no room for.
    static long lack(Host leaving, List<Host> roomiest) {
        return lack(leaving, roomiest, item -> item.needed, Host::free);
    }

    /// Returns whether an evacuation lacks room even if every doubt turns out well.
    boolean surelyLacks(Host leaving) {
        var roomiest =
                hosts.stream().sorted(Comparator.comparingLong(Host::mostFree).reversed()).toList();
        return lack(leaving, roomiest, Item::leastNeeded, Host::mostFree) > 0;
    }

    private static long lack(
            Host leaving,
            List<Host> roomiest,
            ToLongFunction<Item> needed,
            ToLongFunction<Host> free) {
        var demands = new LinkedHashMap<BitSet, List<Long>>();
        leaving.items.stream()
                .filter(item -> item.evacuated)
                .forEach(item ->
                        demands.computeIfAbsent(item.targets, _ -> new ArrayList<>())
                                .add(needed.applyAsLong(item)));
        var packing = new MemoryPacking<>(free);
        long lack = 0;
        for (var demand : demands.entrySet()) {
            var targets =
                    roomiest.stream()
                            .filter(host -> host != leaving && demand.getKey().get(host.index));
            lack += packing.place(demand.getValue(), targets);
        }
        return lack;
    }
}
