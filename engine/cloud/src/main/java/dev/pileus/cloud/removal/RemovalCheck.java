package dev.pileus.cloud.removal;

import dev.pileus.cloud.Notice;
import java.util.List;
import java.util.Set;

/// The steps needed to remove a member from Ceph, and the obstacles to it. It holds no volatile
/// values, so that two checks of an unchanged cluster are equal.
///
/// @param notices an error forbids the removal
/// @param steps in order; empty if the member's config has no Ceph marker, or Ceph could not be
///   asked
/// @param successors the members that get a monitor, a manager and a metadata server
/// @param osds the number of the member's OSDs
public record RemovalCheck(
        List<Notice> notices, List<CephRemoval.Step> steps, List<String> successors, int osds) {
    /// The result for a member that runs no Ceph daemons set up by Pileus: there is nothing to
    /// remove.
    public static final RemovalCheck NOTHING = new RemovalCheck(List.of(), List.of(), List.of(), 0);

    static final String FEWER_MONITORS = "removal.monitors.fewer";
    static final String SPARE_NOT_ONLINE = "removal.monitors.spare";

    public RemovalCheck {
        notices = List.copyOf(notices);
        steps = List.copyOf(steps);
        successors = List.copyOf(successors);
    }

    /// Returns a check result that forbids the removal with the given error.
    public static RemovalCheck refused(Notice error) {
        return new RemovalCheck(List.of(error), List.of(), List.of(), 0);
    }

    public boolean isRefused() {
        return Notice.anyError(notices);
    }

    /// Returns whether Ceph would be left with fewer monitors, since no member takes over.
    public boolean losesMonitor() {
        return notices.stream()
                .map(Notice::key)
                .anyMatch(Set.of(FEWER_MONITORS, SPARE_NOT_ONLINE)::contains);
    }
}
