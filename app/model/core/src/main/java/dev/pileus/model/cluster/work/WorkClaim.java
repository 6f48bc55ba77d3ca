package dev.pileus.model.cluster.work;

import dev.pileus.model.cluster.InstanceKey;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What a job works on, as far as other jobs must keep away from it.
///
/// @param members those whose state the job changes, such as the one that it evacuates
/// @param peers the other members to or from which it moves instances
/// @param instances the titles of those that it moves, stops or reads; only `*` for all
/// @param services the titles of the rules whose replicas it stops
public record WorkClaim(
        Kind kind,
        List<String> members,
        List<String> peers,
        List<String> instances,
        List<String> services) {
    private static final List<String> ALL = List.of("*");

    /// A job with more instances claims all, which keeps its record small.
    private static final int MOST_INSTANCES = 500;

    public enum Kind {
        EVACUATION,
        RESTORE,
        /// A drag, or Balance.
        MOVE,
        REMOVAL,
        /// A join, or a replacement.
        JOIN,
        /// The renewal of a member's own certificate.
        RENEWAL,
        BACKUP,
        SHUTDOWN,
        STARTUP,
        /// The record is one that this version cannot read.
        UNKNOWN;

        /// Returns whether the job switches the whole cluster off or on.
        public boolean switchesCluster() {
            return this == SHUTDOWN || this == STARTUP;
        }

        private boolean involvesAll() {
            return this == UNKNOWN || switchesCluster();
        }

        /// Returns whether the job may move instances between members.
        public boolean placesInstances() {
            return this == EVACUATION || this == RESTORE || this == MOVE || this == REMOVAL;
        }

        /// Returns whether the job takes all instances off the members that it changes.
        public boolean emptiesMembers() {
            return this == EVACUATION || this == REMOVAL;
        }

        boolean changesMembership() {
            return this == REMOVAL || this == JOIN || this == RENEWAL;
        }

        /// Returns whether the job changes the state of a member, on which the gates of a rolling
        /// maintenance rely.
        public boolean disturbsRun() {
            return this != MOVE && this != BACKUP;
        }
    }

    public WorkClaim {
        Objects.requireNonNull(kind);
        members = ordered(members.stream());
        peers = ordered(peers.stream());
        instances = instances.size() > MOST_INSTANCES ? ALL : ordered(instances.stream());
        services = ordered(services.stream());
    }

    private static List<String> ordered(Stream<String> names) {
        return names.distinct().sorted().toList();
    }

    /// Returns a claim on members alone.
    public static WorkClaim of(Kind kind, String... members) {
        return new WorkClaim(kind, List.of(members), List.of(), List.of(), List.of());
    }

    /// Returns a claim on all instances.
    public static WorkClaim ofAll(Kind kind) {
        return new WorkClaim(kind, List.of(), List.of(), ALL, List.of());
    }

    /// Returns this claim with the given instances in place of its own.
    public WorkClaim withInstances(Collection<InstanceKey> keys, List<String> theirServices) {
        var titles = keys.stream().map(InstanceKey::title).toList();
        return new WorkClaim(kind, members, peers, titles, theirServices);
    }

    public WorkClaim withPeers(List<String> others) {
        return new WorkClaim(kind, members, others, instances, services);
    }

    public WorkClaim as(Kind other) {
        return new WorkClaim(other, members, peers, instances, services);
    }

    /// Returns whether the job changes a member, or moves instances to or from it.
    public boolean involves(String member) {
        return kind.involvesAll() || members.contains(member) || peers.contains(member);
    }

    /// Returns whether the job takes a member out of service, so that its user is asked why.
    public boolean takesReason() {
        return kind == Kind.EVACUATION || kind == Kind.REMOVAL || kind == Kind.SHUTDOWN;
    }

    /// Returns whether the job is refused while the cluster is shut down.
    public boolean needsRunningCluster() {
        return !kind.switchesCluster() && kind != Kind.BACKUP;
    }

    /// Returns whether two jobs must not run at the same time.
    public boolean conflictsWith(WorkClaim other) {
        if (kind == Kind.BACKUP || other.kind == Kind.BACKUP) {
            return kind != other.kind && sharesInstance(other);
        }
        return kind.involvesAll()
                || other.kind.involvesAll()
                || (kind.changesMembership() && other.kind.changesMembership())
                || members.stream().anyMatch(other::involves)
                || other.members.stream().anyMatch(this::involves)
                || !Collections.disjoint(services, other.services)
                || sharesInstance(other);
    }

    private boolean sharesInstance(WorkClaim other) {
        return !instances.isEmpty()
                && !other.instances.isEmpty()
                && (instances.equals(ALL)
                        || other.instances.equals(ALL)
                        || !Collections.disjoint(instances, other.instances));
    }

    public boolean isShutdown() {
        return kind == Kind.SHUTDOWN;
    }
}
