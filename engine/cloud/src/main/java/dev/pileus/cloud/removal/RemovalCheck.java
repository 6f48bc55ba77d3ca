package dev.pileus.cloud.removal;

import dev.pileus.cloud.Notice;
import java.util.List;

/// What it takes to remove a member from Ceph. It holds nothing that changes from moment to moment,
/// so that two checks of an unchanged cluster are equal.
///
/// @param notices an error forbids the removal
/// @param steps in order; empty if the member has no marker, or Ceph could not be asked
/// @param successors the members that get a monitor, a manager and a metadata server
/// @param osds the number of the member's OSDs
public record RemovalCheck(
        List<Notice> notices, List<CephRemoval.Step> steps, List<String> successors, int osds) {
    /// The check of a member that has no Ceph daemons of Pileus.
    public static final RemovalCheck NOTHING = new RemovalCheck(List.of(), List.of(), List.of(), 0);

    public RemovalCheck {
        notices = List.copyOf(notices);
        steps = List.copyOf(steps);
        successors = List.copyOf(successors);
    }

    /// Returns the check of a removal that is forbidden for one reason.
    public static RemovalCheck refused(Notice error) {
        return new RemovalCheck(List.of(error), List.of(), List.of(), 0);
    }

    public boolean isRefused() {
        return Notice.anyError(notices);
    }
}
