package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.profiles.IdMapping;
import dev.pileus.runtime.HostFiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The user and group ids of the host that unprivileged containers run with: the widest range that
/// `/etc/subuid` and `/etc/subgid` give to root. Where root has none, it is the range that the
/// package of Incus would register, without the parts that belong to other users (decision 0021).
record SubordinateIds(Range users, Range groups) {
    /// Minimum size of a range: images use IDs up to 65534 (`nobody`). Smaller entries are meant
    /// for single IDs.
    static final long SMALLEST = 65_536;

    private static final long USUAL_FIRST = 1_000_000;
    private static final long USUAL_COUNT = 1_000_000_000;

    /// The IDs below 2^31; some programs read higher ones as negative numbers.
    private static final Range POSITIVE = new Range(0, 1L << 31, false);

    /// Matches a line of `/etc/subuid` or `/etc/subgid`, such as `root:1000000:1000000000`; the
    /// owner may also be numeric.
    private static final Pattern ENTRY = Pattern.compile("([^:#]+):(\\d{1,10}):(\\d{1,10})\\s*");

    /// A range of host IDs that starts at `first`.
    ///
    /// @param registered whether `/etc/subuid` or `/etc/subgid` assigns the range to root
    record Range(long first, long count, boolean registered) {
        private long end() {
            return first + count;
        }

        @Override
        public String toString() {
            return first + "-" + (end() - 1);
        }

        private Range within(Range other) {
            var begin = Math.max(first, other.first);
            return new Range(begin, Math.max(0, Math.min(end(), other.end()) - begin), registered);
        }

        /// Truncates this range where the other one begins, unless the other lies entirely below
        /// it.
        private Range before(Range other) {
            return other.end() <= first
                    ? this
                    : new Range(
                            first, Math.max(0, Math.min(end(), other.first) - first), registered);
        }
    }

    private record Entry(boolean isOfRoot, Range ids) {
        static Stream<Entry> parse(String line) {
            var fields = ENTRY.matcher(line);
            if (!fields.matches()) {
                return Stream.empty();
            }
            var owner = fields.group(1);
            var ids =
                    new Range(
                            Long.parseLong(fields.group(2)), Long.parseLong(fields.group(3)), true);
            return Stream.of(new Entry(owner.equals("root") || owner.equals("0"), ids));
        }
    }

    /// Chooses the ranges from the host's `/etc/subuid` and `/etc/subgid`.
    ///
    /// @throws ApiException 500 if the host has too few IDs
    static SubordinateIds of(HostFiles host) {
        return new SubordinateIds(
                choose(host, "etc/subuid", "uid_map"), choose(host, "etc/subgid", "gid_map"));
    }

    private static Range choose(HostFiles host, String owners, String map) {
        var entries = entries(host, owners);
        var existing = existing(host, map);
        return widest(entries.stream().filter(Entry::isOfRoot).map(Entry::ids), existing)
                .or(() -> widestUnowned(entries, existing))
                .orElseThrow(() ->
                        new ApiException(
                                500,
                                "Unprivileged containers need %d ids in a row that belong to nobody else, and /%s and /proc/self/%s leave none. Give root a range in /%s (root:FIRST:COUNT), or set security.privileged=true"
                                        .formatted(SMALLEST, owners, map, owners)));
    }

    private static List<Entry> entries(HostFiles host, String owners) {
        return host.lines(owners).stream().flatMap(Entry::parse).toList();
    }

    /// The ids that this process can use: in a container, only those of that container.
    private static List<Range> existing(HostFiles host, String map) {
        // Parses the ID map, whose columns are the first ID inside the namespace, the first ID
        // outside, and the count.
        return host.lines("proc/self/" + map).stream()
                .map(line -> line.strip().split("\\s+", -1))
                .map(ids -> new Range(Long.parseLong(ids[0]), Long.parseLong(ids[2]), false))
                .toList();
    }

    private static Optional<Range> widestUnowned(List<Entry> entries, List<Range> existing) {
        return widest(unowned(entries, USUAL_FIRST), existing)
                .or(() -> widest(unowned(entries, SMALLEST), existing));
    }

    private static Stream<Range> unowned(List<Entry> entries, long from) {
        return gaps(entries.stream().map(Entry::ids).toList(), from, USUAL_COUNT)
                .map(gap -> gap.within(POSITIVE));
    }

    /// Returns the gaps between the taken ranges, each cut to a maximum length.
    private static Stream<Range> gaps(List<Range> taken, long from, long longest) {
        return Stream.concat(Stream.of(from), taken.stream().map(Range::end))
                .filter(first -> first >= from)
                .map(first -> {
                    var gap = new Range(first, longest, false);
                    for (var range : taken) {
                        gap = gap.before(range);
                    }
                    return gap;
                });
    }

    /// Returns the widest usable range; among equally wide ones, the lowest.
    private static Optional<Range> widest(Stream<Range> ranges, List<Range> existing) {
        return ranges.flatMap(range -> existing.stream().map(range::within))
                .filter(range -> range.count >= SMALLEST)
                .min(
                        Comparator.comparingLong(Range::count)
                                .reversed()
                                .thenComparingLong(Range::first));
    }

    /// Allocates the ranges of an isolated container: the requested ones, or else the lowest that
    /// no process on the host uses. The first 65,536 IDs are left to non-isolated containers. If
    /// root's range has no room, the widest unassigned range is used, unless it is the shared range
    /// itself.
    ///
    /// @throws ApiException 400 if no range is free
    SubordinateIds isolated(ContainerSpec.Ids wanted, HostFiles host) {
        return new SubordinateIds(
                isolated(users, wanted, host, "etc/subuid", "uid_map"),
                isolated(groups, wanted, host, "etc/subgid", "gid_map"));
    }

    private static Range isolated(
            Range all, ContainerSpec.Ids wanted, HostFiles host, String owners, String map) {
        return free(all, all.first + SMALLEST, wanted, host, map)
                .or(() ->
                        widestUnowned(entries(host, owners), existing(host, map))
                                .filter(range -> !range.equals(all))
                                .flatMap(range -> free(range, range.first, wanted, host, map)))
                .orElseThrow(() ->
                        new ApiException(
                                400,
                                "An isolated container needs %d ids of its own, and neither root's (%s) nor those of nobody have as many left: give root a wider range in /etc/subuid and /etc/subgid, or change security.idmap.*"
                                        .formatted(count(wanted), all)));
    }

    private static long count(ContainerSpec.Ids wanted) {
        return wanted.count() == 0 ? SMALLEST : wanted.count();
    }

    /// Returns the requested ID range, or the lowest unused one, within `all`; empty if it does not
    /// fit.
    ///
    /// @param from the lowest ID to allocate, unless a specific base is requested
    private static Optional<Range> free(
            Range all, long from, ContainerSpec.Ids wanted, HostFiles host, String map) {
        var count = count(wanted);
        var candidates =
                wanted.first() == 0
                        ? gaps(inUse(host, map, all), from, count)
                        : Stream.of(new Range(wanted.first(), count, false));
        return candidates
                .map(range -> range.within(all))
                .filter(range -> range.count == count)
                .min(Comparator.comparingLong(Range::first));
    }

    /// Returns the ranges mapped by running processes. Skips maps that cover the whole range, which
    /// belong to the host and to non-isolated containers.
    private static List<Range> inUse(HostFiles host, String map, Range all) {
        return host.names("proc").stream()
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(process -> host.lines("proc/" + process + "/" + map))
                .distinct()
                .flatMap(lines -> exclusive(lines, all))
                .toList();
    }

    /// Returns the host ranges of one process's map without the shared range, which `raw.idmap` may
    /// have cut into pieces.
    private static Stream<Range> exclusive(List<String> map, Range all) {
        var byOffset = new HashMap<Long, List<Range>>();
        for (var line : map) {
            var ids =
                    Stream.of(line.strip().split("\\s+", -1)).mapToLong(Long::parseLong).toArray();
            byOffset.computeIfAbsent(ids[1] - ids[0], _ -> new ArrayList<>())
                    .add(new Range(ids[1], ids[2], false));
        }
        if (byOffset.getOrDefault(all.first, List.of()).stream()
                .anyMatch(piece -> piece.end() >= all.end())) {
            byOffset.remove(all.first);
        }
        return byOffset.values().stream()
                .flatMap(List::stream)
                .filter(range -> range.first > all.first || range.end() < all.end());
    }

    /// Describes for the log whether the ranges are registered, and if not, how to register them.
    String origin() {
        return users.registered && groups.registered
                ? "registered for root in /etc/subuid and /etc/subgid"
                : "not registered for root; to reserve them, add \"root:%d:%d\" to /etc/subuid and \"root:%d:%d\" to /etc/subgid"
                        .formatted(users.first, users.count, groups.first, groups.count);
    }

    /// Returns the `lxc.idmap` configuration lines.
    ///
    /// @param raw the host IDs that replace some of the container's own
    /// @throws ApiException 400 if one of those is in the container's own range
    List<String> config(List<IdMapping> raw) {
        return Stream.concat(
                        map(IdMapping.Kind.UID, users, raw), map(IdMapping.Kind.GID, groups, raw))
                .map(ids ->
                        "lxc.idmap = %s %d %d %d"
                                .formatted(
                                        ids.kind() == IdMapping.Kind.UID ? "u" : "g",
                                        ids.inside(),
                                        ids.host(),
                                        ids.count()))
                .toList();
    }

    /// Returns the host ID of the container's root user.
    long root(List<IdMapping> raw) {
        return map(IdMapping.Kind.UID, users, raw).findFirst().orElseThrow().host();
    }

    private static Stream<IdMapping> map(IdMapping.Kind kind, Range own, List<IdMapping> raw) {
        var passed = raw.stream().filter(ids -> ids.kind() == kind).toList();
        var rest =
                gaps(
                                passed.stream()
                                        .map(ids -> new Range(ids.inside(), ids.count(), false))
                                        .toList(),
                                0,
                                own.count)
                        .map(gap -> gap.within(new Range(0, own.count, false)))
                        .filter(gap -> gap.count > 0)
                        .map(gap ->
                                new IdMapping(kind, own.first + gap.first, gap.first, gap.count))
                        .toList();
        if (passed.stream().anyMatch(ids -> rest.stream().anyMatch(ids::conflictsWith))) {
            throw new ApiException(
                    400, "raw.idmap names a host ID in the container's own range " + own);
        }
        return Stream.concat(passed.stream(), rest.stream())
                .sorted(Comparator.comparingLong(IdMapping::inside));
    }
}
