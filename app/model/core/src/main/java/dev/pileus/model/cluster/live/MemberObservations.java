package dev.pileus.model.cluster.live;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.LoadSample;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.cluster.state.InstanceMemory;
import dev.pileus.model.cluster.state.MemberConfigs;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.cluster.state.MemoryReading;
import dev.pileus.model.cluster.state.MemoryReading.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Keeps the member list with each member's load, load history and reachability. Thread-safe.
public final class MemberObservations {
    private static final Duration HISTORY = Duration.ofHours(1);
    private static final Duration SAMPLING = Duration.ofSeconds(15);

    /// The age at which the cached member list counts as outdated. An age limit is needed because,
    /// without a quorum, the next read hangs for much longer before it fails.
    private static final Duration LIST_AGE = Duration.ofSeconds(12);

    /// The age at which the settings of a member that is not pinged anyway are read again.
    private static final Duration SETTINGS_AGE = Duration.ofMinutes(1);

    private final Map<String, Page> pages = new HashMap<>();
    private Instant listed = Instant.MIN;
    private List<ClusterMember> members = List.of();

    /// Stores the newest member list and drops the data of removed members.
    ///
    /// @return whether a member was added or removed, or changed its status
    synchronized boolean seen(List<ClusterMember> now, Instant at) {
        var before = statuses(members);
        boolean sameLeader = leaders(members).equals(leaders(now));
        members = List.copyOf(now);
        listed = at;
        pages.keySet().retainAll(now.stream().map(ClusterMember::serverName).toList());
        now.forEach(member -> page(member.serverName()).seen(member, sameLeader, at));
        return !before.equals(statuses(now));
    }

    private static List<String> leaders(List<ClusterMember> members) {
        return members.stream()
                .filter(ClusterMember::isLeader)
                .map(ClusterMember::serverName)
                .toList();
    }

    private static Map<String, MemberStatus> statuses(List<ClusterMember> members) {
        var statuses = new HashMap<String, MemberStatus>();
        members.forEach(member -> statuses.put(member.serverName(), member.condition()));
        return statuses;
    }

    synchronized List<ClusterMember> members() {
        return members;
    }

    synchronized void loaded(String name, MemberLoad load, Source memorySource, Instant at) {
        update(name, page -> page.loaded(load, memorySource, at));
    }

    /// Stores the server settings with which a member has answered.
    synchronized void configured(String name, Map<String, String> config, Instant at) {
        update(
                name,
                page -> {
                    page.settings = MemberConfigs.own(config);
                    page.configured = at;
                });
    }

    synchronized boolean needsSettings(String name, Instant now) {
        return pages.containsKey(name) && page(name).configured.isBefore(now.minus(SETTINGS_AGE));
    }

    /// Puts the members into an image, with their settings and the sources of their memory figures.
    ///
    /// @return the members, as of [#images]
    synchronized List<MemberImage> publish(
            ClusterImageDraft draft, Instant now, Duration threshold) {
        var sources = new HashMap<String, Source>();
        pages.forEach((name, page) -> sources.put(name, page.memorySource));
        var images = images(now, threshold);
        if (sources.containsValue(Source.LIMITS_ADDED)) {
            var residents =
                    draft.instances().stream().collect(Collectors.groupingBy(Instance::location));
            images = images.stream().map(member -> withMachines(member, residents)).toList();
        }
        draft.members(images);
        draft.observe(new MemoryReading.Sources(sources));
        publishSettings(draft);
        return images;
    }

    /// Adds the virtual machines that a reading lacks. That is not done when the load is read,
    /// since the list of instances may arrive later.
    private MemberImage withMachines(MemberImage member, Map<String, List<Instance>> residents) {
        if (page(member.name()).memorySource != Source.LIMITS_ADDED || member.load().isEmpty()) {
            return member;
        }
        var load = member.load().get();
        long machines =
                InstanceMemory.sharedByMachines(
                        residents.getOrDefault(member.name(), List.of()), load.memoryTotal());
        return MemberMemory.grown(
                member, Math.min(machines, load.memoryTotal() - load.memoryUsed()));
    }

    /// Adds the members' own settings to an image, once any are known.
    private void publishSettings(ClusterImageDraft draft) {
        var all = new HashMap<String, Map<String, String>>();
        pages.forEach((name, page) -> all.put(name, page.settings));
        if (!all.values().stream().allMatch(Map::isEmpty)) {
            draft.observe(new MemberConfigs(all));
        }
    }

    /// Records that a request has reached a member.
    synchronized void answered(String name, Instant at) {
        update(name, page -> page.evidence.answered(at));
    }

    /// Records that a request has not reached a member.
    synchronized void failed(String name, Instant at) {
        unserved(name, evidence -> evidence.timedOut(at));
    }

    /// Records that the forwarding server has answered that it cannot reach a member.
    synchronized void failedBehindServer(String name, Instant at) {
        unserved(name, evidence -> evidence.failedBehindServer(at));
    }

    /// Records that a member has refused a request because it waits for an upgrade.
    synchronized void refusedWhileWaiting(String name, Instant at) {
        unserved(name, evidence -> evidence.refusedWhileWaiting(at));
    }

    private void unserved(String name, Consumer<MemberEvidence> note) {
        unread(name);
        update(name, page -> note.accept(page.evidence));
    }

    /// Clears a member's load after a failed read of it, without marking the member as unreachable.
    synchronized void unread(String name) {
        update(name, page -> page.load = null);
    }

    /// Records the result of a connection from this computer to a member.
    synchronized void connected(String name, boolean accepted, Instant at) {
        update(name, page -> page.evidence.connected(accepted, at));
    }

    /// Records the leader that a member names if it differs from the leader in the member list.
    /// `other` is empty if the member names the listed leader, or none.
    synchronized void namesLeader(String name, Optional<String> other) {
        update(name, page -> page.namesLeader(other));
    }

    synchronized boolean isFailing(String name) {
        return pages.containsKey(name) && page(name).evidence.isFailing();
    }

    /// Returns whether the member's last answer named a leader other than the one in the member
    /// list.
    synchronized boolean namesDifferentLeader(String name) {
        return pages.containsKey(name) && page(name).named.isPresent();
    }

    /// Marks the member list as outdated until the next one is stored.
    synchronized void outdate() {
        listed = Instant.MIN;
    }

    synchronized boolean isOutdated(Instant now) {
        return listed.isBefore(now.minus(LIST_AGE));
    }

    /// Returns a snapshot of each member with its load, load history and reachability.
    ///
    /// @param threshold the silence after which the cluster counts a member as offline
    synchronized List<MemberImage> images(Instant now, Duration threshold) {
        boolean outdated = isOutdated(now);
        var unrecorded = HeartbeatStall.heardLast(members, threshold);
        return members.stream()
                .map(member -> {
                    var page = page(member.serverName());
                    var reachability =
                            outdated
                                    ? page.evidence.outdated()
                                    : page.evidence.current(now, threshold);
                    boolean stalled =
                            reachability.probe() == Reachability.Probe.HEARTBEAT
                                    && unrecorded.contains(member.serverName())
                                    && !page.evidence.hasTimedOut();
                    return page.image(member, stalled ? reachability.unrecorded() : reachability);
                })
                .toList();
    }

    private void update(String name, Consumer<Page> change) {
        if (pages.containsKey(name)) {
            change.accept(page(name));
        }
    }

    private Page page(String name) {
        return pages.computeIfAbsent(name, none -> new Page());
    }

    private static final class Page {
        private final Deque<LoadSample> history = new ArrayDeque<>();
        private @Nullable MemberLoad load;
        private Source memorySource = Source.RESOURCES;
        private final MemberEvidence evidence = new MemberEvidence();
        private Map<String, String> settings = Map.of();
        private Instant configured = Instant.MIN;
        private Optional<String> named = Optional.empty();
        private Optional<String> otherLeader = Optional.empty();

        private void seen(ClusterMember member, boolean sameLeader, Instant at) {
            evidence.listed(member, sameLeader, at);
            if (member.condition() == MemberStatus.OFFLINE) {
                load = null;
            }
        }

        /// Records that the member names a different leader. That counts only when it names the
        /// same one twice in a row, since members also disagree during an election.
        private void namesLeader(Optional<String> other) {
            otherLeader = other.equals(named) ? other : Optional.empty();
            named = other;
        }

        private void loaded(MemberLoad now, Source source, Instant at) {
            load = now;
            memorySource = source;
            evidence.answered(at);
            if (now.processors() > 0) {
                // Samples the load average per processor, uncapped: a cap at 1 would hide an
                // overload.
                now.load().ifPresent(average -> sample(average / now.processors(), at));
            }
        }

        private void sample(double share, Instant at) {
            while (!history.isEmpty() && history.getFirst().at().isBefore(at.minus(HISTORY))) {
                history.removeFirst();
            }
            if (history.isEmpty() || !history.getLast().at().plus(SAMPLING).isAfter(at)) {
                history.addLast(new LoadSample(at, share));
            }
        }

        private MemberImage image(ClusterMember member, Reachability reachability) {
            return new MemberImage(
                    member,
                    Optional.ofNullable(load),
                    List.copyOf(history),
                    reachability
                            .since()
                            .filter(_ -> reachability.state() == Reachability.State.SILENT),
                    reachability,
                    otherLeader);
        }
    }
}
