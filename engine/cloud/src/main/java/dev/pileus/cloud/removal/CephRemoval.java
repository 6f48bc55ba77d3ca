package dev.pileus.cloud.removal;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.MemberUpdate;
import dev.pileus.base.Retry;
import dev.pileus.client.ServerApi;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.ServiceAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Takes a member out of Ceph without losing data. Move its instances away first: they lose access
/// to Ceph. Afterwards the member can leave the cluster.
///
/// No state is kept between calls: each asks Ceph what is left, so a removal that was cut off
/// anywhere is finished by running it again. The Ceph marker in the member's config is cleared
/// last; while it is set, the removal is not finished.
public final class CephRemoval {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final List<ClusterMember> members;
    private final ClusterMember leaving;
    private final CephServices services;
    private final Runnable clearMarker;
    private final Duration pollInterval;

    /// The steps of removing a member from Ceph, in order.
    public enum Step {
        /// Gives a spare member a monitor, a manager and a metadata server.
        HAND_OVER,
        /// Moves the data off the member's OSDs.
        DRAIN,
        /// Deletes the member's daemons from Ceph's maps.
        PURGE,
        /// Deletes Ceph's files on the member, and clears the Ceph marker in its config.
        CLEAN_UP;

        /// Returns whether the caller must check just before this step that the member has no
        /// instances, unless it is lost. The step cannot be undone, and the cluster may have placed
        /// an instance on the member during the drain.
        public boolean requiresEmptyMember() {
            return this == PURGE || this == CLEAN_UP;
        }
    }

    /// Receives the progress of a removal, on the thread that runs it.
    public interface Progress {
        /// Reports a step before it changes anything. An exception ends the removal there.
        default void started(Step step) {
            // Does nothing: a listener need not show when a removal step starts.
        }

        /// Reports how many placement groups are still to be moved; `total` is the highest count
        /// seen during this drain.
        default void draining(int left, int total) {
            // Ignores the drain's progress by default.
        }

        /// Reports a problem that the removal leaves for the administrator to resolve.
        default void warn(Notice notice) {
            // Does nothing: a listener need not show the warnings of a removal.
        }

        /// Returns whether the user has cancelled the removal. Cancelling a drain marks the
        /// member's OSDs `in` again.
        default boolean isStopped() {
            return false;
        }
    }

    CephRemoval(
            List<ClusterMember> members,
            String member,
            CephServices services,
            Runnable clearMarker,
            Duration pollInterval) {
        this.members = List.copyOf(members);
        this.leaving =
                members.stream()
                        .filter(one -> one.serverName().equals(member))
                        .findFirst()
                        .orElseThrow(() -> CloudException.of("removal.unknown", member));
        this.services = services;
        this.clearMarker = clearMarker;
        this.pollInterval = pollInterval;
    }

    /// Reads the cluster's members, and prepares the removal of the named member from Ceph.
    ///
    /// @throws CloudException if there is no such member
    /// @throws dev.pileus.client.ClientException if the cluster does not answer
    public static CephRemoval of(ServerApi server, CephServices services, String member) {
        return new CephRemoval(
                server.members().list(),
                member,
                services,
                () -> server.members().change(member, CephRemoval::unmarked),
                POLL_INTERVAL);
    }

    private static MemberUpdate unmarked(MemberUpdate old) {
        var config = new HashMap<>(old.config());
        config.remove(ServiceAddress.KEY);
        return new MemberUpdate(
                old.roles(), old.failureDomain(), old.description(), config, old.groups());
    }

    /// Checks with Ceph whether the member can be removed and which steps that takes; changes
    /// nothing. An unreachable Ceph is reported as an error among the notices.
    public RemovalCheck check() {
        if (!ServiceAddress.isMarked(leaving)) {
            return RemovalCheck.NOTHING;
        }
        if (others().isEmpty()) {
            return RemovalCheck.refused(Notice.error("removal.last", name()));
        }
        try (var other = services.openAny(others())) {
            return check(other.cephAdmin());
        } catch (CloudException e) {
            return new RemovalCheck(
                    List.of(Notice.error("removal.unasked", name()), e.notice()),
                    List.of(),
                    List.of(),
                    0);
        }
    }

    private RemovalCheck check(CephAdmin ceph) {
        var status = ceph.status();
        // Refuses for any stray host, since after the purge the leaving member could not be told
        // from a renamed one, and the removal could not finish.
        var stray = status.strayHost(names(members));
        if (stray.isPresent()) {
            return RemovalCheck.refused(Notice.error("removal.stray", stray.get()));
        }
        var own = status.member(name());
        int osds = own.map(CephStatus.Member::osds).orElse(0);
        var notices = new ArrayList<Notice>();
        var steps = new ArrayList<Step>();
        if (status.hasDaemons(name())) {
            notices.addAll(ceph.checkRemoval(name()));
        }
        if (hasMonitor(status, leaving)) {
            checkMonitorCount(status).ifPresent(notices::add);
            steps.add(Step.HAND_OVER);
        }
        if (osds > 0) {
            steps.add(Step.DRAIN);
        }
        steps.addAll(List.of(Step.PURGE, Step.CLEAN_UP));
        return new RemovalCheck(notices, steps, names(successors(status)), osds);
    }

    /// Returns a notice if the leaving member's monitor is not replaced: an error if a member that
    /// is not online could take it, else a warning.
    private Optional<Notice> checkMonitorCount(CephStatus status) {
        var spares = others().stream().filter(one -> !hasMonitor(status, one)).toList();
        int holders = others().size() - spares.size();
        if (holders >= CephAdmin.REDUNDANCY || !successors(status).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                spares.isEmpty()
                        ? Notice.warning(RemovalCheck.FEWER_MONITORS, name(), holders)
                        : Notice.error(
                                RemovalCheck.SPARE_NOT_ONLINE,
                                name(),
                                spares.getFirst().serverName()));
    }

    /// Checks that the member can be removed, then runs all steps. Does nothing for a member whose
    /// config has no Ceph marker.
    ///
    /// @throws CloudException if the removal is refused, fails or is cancelled
    public void run(Progress progress) {
        var check = check();
        refuseOnError(check);
        check.steps().forEach(step -> run(step, progress));
    }

    /// Runs one step of the removal, which is refused if the earlier steps have not made it safe.
    ///
    /// @throws CloudException if the step is refused, fails or is cancelled
    public void run(Step step, Progress progress) {
        if (!ServiceAddress.isMarked(leaving)) {
            return;
        }
        if (progress.isStopped()) {
            throw CloudException.of("removal.stopped");
        }
        progress.started(step);
        try (var other = services.openAny(others())) {
            var ceph = other.cephAdmin();
            refuseOnError(check(ceph));
            switch (step) {
                case HAND_OVER -> handOver(ceph, progress);
                case DRAIN -> drain(ceph, progress);
                case PURGE -> ceph.purge(name());
                case CLEAN_UP -> cleanUp(ceph, progress);
            }
        }
    }

    private static void refuseOnError(RemovalCheck check) {
        var error = check.notices().stream().filter(Notice::isError).findFirst();
        if (error.isPresent()) {
            throw new CloudException(error.get());
        }
    }

    /// Starts a monitor, manager and metadata server on the leaving member's successors. Also does
    /// so on members that have a monitor already, since an earlier attempt may have ended before
    /// their manager or metadata server was added.
    private void handOver(CephAdmin ceph, Progress progress) {
        var status = ceph.status();
        if (!hasMonitor(status, leaving)) {
            return;
        }
        var successors = successors(status);
        for (var member : others()) {
            if (successors.contains(member)) {
                try (var host = services.open(member)) {
                    addControlDaemons(host, member);
                }
            } else if (hasMonitor(status, member)) {
                try (var host = tryOpen(member).orElse(null)) {
                    if (host == null) {
                        progress.warn(Notice.warning("removal.unchecked", member.serverName()));
                    } else {
                        addControlDaemons(host, member);
                    }
                }
            }
        }
    }

    private static void addControlDaemons(CloudHost host, ClusterMember member) {
        var address = ServiceAddress.of(member.config()).map(ServiceAddress::host).orElse("");
        host.ceph().addControlDaemons(member.serverName(), address);
    }

    private void drain(CephAdmin ceph, Progress progress) {
        int total = 0;
        while (true) {
            int left = ceph.drain(name());
            total = Math.max(total, left);
            progress.draining(left, total);
            if (left == 0) {
                return;
            }
            if (progress.isStopped()) {
                ceph.cancelDrain(name());
                throw CloudException.of("removal.drain.cancelled", name());
            }
            if (!Retry.pause(pollInterval)) {
                throw CloudException.of("removal.drain.interrupted", name());
            }
        }
    }

    /// Deletes Ceph's files on the leaving member and clears its Ceph marker. Only warns if its
    /// `cloud serve` does not answer: the member is dead, or an earlier attempt has stopped the
    /// service.
    private void cleanUp(CephAdmin ceph, Progress progress) {
        if (ceph.status().hasDaemons(name())) {
            throw CloudException.of("removal.unpurged", name());
        }
        try (var host = tryOpen(leaving).orElse(null)) {
            if (host == null) {
                progress.warn(Notice.warning("removal.files.left", name()));
            } else {
                host.ceph().remove(name());
            }
        }
        clearMarker.run();
    }

    private Optional<CloudHost> tryOpen(ClusterMember member) {
        try {
            return Optional.of(services.open(member));
        } catch (CloudException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /// Returns the online members that get a monitor to restore the monitor count after the
    /// removal. Members in a failure domain without a monitor come first.
    private List<ClusterMember> successors(CephStatus status) {
        if (!hasMonitor(status, leaving)) {
            return List.of();
        }
        var holders = others().stream().filter(one -> hasMonitor(status, one)).toList();
        var covered = holders.stream().map(ClusterMember::failureDomain).toList();
        return others().stream()
                .filter(one -> !holders.contains(one) && one.condition() == MemberStatus.ONLINE)
                .sorted(
                        Comparator.comparing((ClusterMember one) ->
                                        covered.contains(one.failureDomain()))
                                .thenComparing(ClusterMember::serverName))
                .limit(Math.max(0, CephAdmin.REDUNDANCY - holders.size()))
                .toList();
    }

    private static boolean hasMonitor(CephStatus status, ClusterMember member) {
        return status.member(member.serverName()).filter(CephStatus.Member::monitor).isPresent();
    }

    private List<ClusterMember> others() {
        return members.stream()
                .filter(one -> !one.equals(leaving) && ServiceAddress.isMarked(one))
                .toList();
    }

    private static List<String> names(List<ClusterMember> members) {
        return members.stream().map(ClusterMember::serverName).toList();
    }

    private String name() {
        return leaving.serverName();
    }
}
