package dev.pileus.cloud.preseed;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.preseed.CloudPreseed.NamedDisk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Selects, server by server, the disks that a preseed names or that its filters match, and no
/// others. A disk that holds data is selected only if the preseed sets `wipe: true`.
final class PreseedDisks {
    private static final String BY_ID = "/dev/disk/by-id/";

    private final CloudPreseed.Filters filters;
    private final boolean resumes;
    private final List<Notice> notices;

    /// The number of disks that each filter has chosen; absent if it applied to no server.
    private final Map<DiskFilter, Integer> matches = new HashMap<>();

    /// Creates a disk selector for the preseed's filters.
    ///
    /// @param resumes whether the proposed disks are the choices of an unfinished set-up
    /// @param notices receives the errors, and warnings about the disks that a filter has left out
    PreseedDisks(CloudPreseed.Filters filters, boolean resumes, List<Notice> notices) {
        this.filters = filters;
        this.resumes = resumes;
        this.notices = notices;
    }

    /// Returns the member with the preseed's disks in place of the proposed ones.
    CloudSpec.Member choose(CloudPreseed.Server system, HostReport host, CloudSpec.Member member) {
        var chosen = new Selection(host, member).choose(system);
        for (var disk : host.disks()) {
            if (disk.state() == Disk.State.CLAIMED
                    && (among(member.osds(), disk).isPresent()
                                    != among(chosen.osds(), disk).isPresent()
                            || among(chosen.disks(), disk).isEmpty())) {
                notices.add(Notice.error("preseed.disk.claimed", host.name(), disk.path()));
            }
        }
        if (resumes) {
            replacements(host, member, chosen).stream()
                    .filter(disk -> !isNamedById(system, disk))
                    .forEach(disk ->
                            notices.add(
                                    Notice.error(
                                            "preseed.disk.replaced", host.name(), disk.path())));
        }
        return chosen;
    }

    /// Returns the disks with data that are newly chosen while a recorded disk no longer is. After
    /// a reboot, the preseed's paths and filters may lead to other disks than in the first run.
    private static List<Disk> replacements(
            HostReport host, CloudSpec.Member recorded, CloudSpec.Member chosen) {
        var identities = chosen.disks().stream().map(DiskChoice::identity).toList();
        if (recorded.disks().stream().map(DiskChoice::identity).allMatch(identities::contains)) {
            return List.of();
        }
        return host.disks().stream()
                .filter(disk -> disk.state() == Disk.State.HOLDS_DATA)
                .filter(disk -> among(chosen.disks(), disk).isPresent())
                .filter(disk -> among(recorded.disks(), disk).isEmpty())
                .toList();
    }

    /// Returns whether the preseed names a disk by a link that cannot pass to another disk. A
    /// disk's first link is in `by-id` only if its serial number is unique.
    private static boolean isNamedById(CloudPreseed.Server system, Disk disk) {
        var links = disk.links().stream().takeWhile(link -> link.startsWith(BY_ID)).toList();
        return Stream.concat(system.local().stream(), system.osds().stream())
                .anyMatch(named -> links.contains(named.path()));
    }

    /// Reports the filters that cannot apply, because every system names disks for their purpose.
    void checkUsed(List<CloudPreseed.Server> systems) {
        if (!filters.ceph().isEmpty() && systems.stream().noneMatch(one -> one.osds().isEmpty())) {
            notices.add(Notice.error("preseed.filter.unused", "ceph"));
        }
        if (!filters.local().isEmpty()
                && systems.stream().allMatch(one -> one.local().isPresent())) {
            notices.add(Notice.error("preseed.filter.unused", "local"));
        }
    }

    /// Checks the number of disks that each filter matched against its `find_min` and `find_max`.
    /// Call it after the disks of all servers are chosen.
    void checkCounts() {

        for (var filter :
                Stream.concat(filters.ceph().stream(), filters.local().stream())
                        .filter(matches::containsKey)
                        .toList()) {
            int count = matches.getOrDefault(filter, 0);
            if (count < filter.min()) {
                notices.add(Notice.error("preseed.filter.few", filter.find(), count, filter.min()));
            } else if (count > filter.max()) {
                notices.add(
                        Notice.error("preseed.filter.many", filter.find(), count, filter.max()));
            }
        }
    }

    private static Optional<DiskChoice> among(List<DiskChoice> choices, Disk disk) {
        return choices.stream().filter(choice -> choice.isOf(disk)).findFirst();
    }

    /// Selects the disks of one server, and tracks which are already taken.
    private final class Selection {
        private final HostReport host;
        private final CloudSpec.Member proposed;
        private final Set<Disk> taken = new HashSet<>();
        private int loopFiles;

        Selection(HostReport host, CloudSpec.Member proposed) {
            this.host = host;
            this.proposed = proposed;
        }

        /// Takes the named disks first, so that no filter gets them. Then applies the filters of
        /// each purpose without a named disk, Ceph's first, as MicroCloud does.
        CloudSpec.Member choose(CloudPreseed.Server system) {
            var namedOsds = system.osds().stream().flatMap(disk -> resolve(disk).stream()).toList();
            var namedLocal = system.local().flatMap(this::resolve);
            var osds = system.osds().isEmpty() ? matchOsds() : namedOsds;
            return proposed.withDisks(system.local().isEmpty() ? matchLocal() : namedLocal, osds);
        }

        private Optional<DiskChoice> resolve(NamedDisk named) {
            if (named.path().isEmpty()) {
                loopFiles++;
                return Optional.of(DiskChoice.loopFile(loopFiles, named.size()));
            }
            var disk = host.disk(named.path()).orElse(null);
            String fault;
            if (disk == null) {
                fault = "preseed.disk.unknown";
            } else if (!taken.add(disk)) {
                fault = "preseed.disk.twice";
            } else if (disk.state() == Disk.State.UNUSABLE) {
                fault = "preseed.disk.unusable";
            } else if (disk.state() == Disk.State.HOLDS_DATA && !named.wipe()) {
                fault = "preseed.disk.data";
            } else {
                return Optional.of(choice(disk, named.wipe()));
            }
            notices.add(Notice.error(fault, host.name(), named.path()));
            return Optional.empty();
        }

        private List<DiskChoice> matchOsds() {
            var osds = new ArrayList<DiskChoice>();
            for (var filter : filters.ceph()) {
                osds.addAll(take(filter, proposed.osds(), Integer.MAX_VALUE));
            }
            return osds;
        }

        private Optional<DiskChoice> matchLocal() {
            var local = Optional.<DiskChoice>empty();
            for (var filter : filters.local()) {
                matches.putIfAbsent(filter, 0);
                if (local.isEmpty()) {
                    local =
                            take(filter, proposed.local().stream().toList(), 1).stream()
                                    .findFirst();
                }
            }
            if (local.isEmpty() && !filters.local().isEmpty()) {
                notices.add(Notice.warning("preseed.filter.no-local", host.name()));
            }
            return local;
        }

        /// Takes up to `limit` of the server's remaining disks that match a filter, beginning with
        /// those of an unfinished run, since a reboot may have changed the order.
        ///
        /// @param earlier the disks that an unfinished run has chosen for the same purpose
        private List<DiskChoice> take(DiskFilter filter, List<DiskChoice> earlier, int limit) {
            var disks =
                    host.disks().stream()
                            .filter(disk -> !taken.contains(disk) && isMatch(disk, filter))
                            .sorted(
                                    Comparator.comparing(
                                            disk -> !(resumes && among(earlier, disk).isPresent())))
                            .filter(disk -> isOffered(disk, filter, earlier))
                            .limit(limit)
                            .toList();
            taken.addAll(disks);
            matches.merge(filter, disks.size(), Integer::sum);
            return disks.stream().map(disk -> choice(disk, filter.wipe())).toList();
        }

        private boolean isMatch(Disk disk, DiskFilter filter) {
            try {
                return filter.test().test(disk);
            } catch (CloudException e) {
                throw new CloudException(e.notice().about(host.name()), e);
            }
        }

        private boolean isOffered(Disk disk, DiskFilter filter, List<DiskChoice> earlier) {
            return switch (disk.state()) {
                case FREE -> true;
                case CLAIMED -> among(earlier, disk).isPresent();
                case UNUSABLE -> false;
                case HOLDS_DATA -> {
                    // Skips partitioned disks even with `wipe`: MicroCloud's filters spare them,
                    // and a preseed written for it must not erase them here.
                    boolean partitioned = !disk.unpartitioned();
                    if (partitioned || !filter.wipe()) {
                        notices.add(
                                Notice.warning(
                                        partitioned
                                                ? "preseed.filter.partitions"
                                                : "preseed.filter.data",
                                        host.name(),
                                        disk.path()));
                    }
                    yield filter.wipe() && !partitioned;
                }
            };
        }

        /// Returns the [DiskChoice] that selects a disk for the set-up. For a disk that an earlier
        /// run has claimed, reuses the recorded one, since the server recognizes its claim by the
        /// disk identity in it.
        private DiskChoice choice(Disk disk, boolean wipe) {
            return among(proposed.disks(), disk)
                    .filter(_ -> disk.state() == Disk.State.CLAIMED)
                    .orElseGet(() ->
                            DiskChoice.of(disk, wipe && disk.state() == Disk.State.HOLDS_DATA));
        }
    }
}
