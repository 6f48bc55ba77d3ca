package dev.pileus.desktop.change;

import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.resources.edits.ResourceDeletion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Removes the notice of an outcome once its cause is seen to be gone. FX thread only.
final class NoticeCauses {
    private final List<WindowNotice> notices;
    private final Map<WindowNotice, PlannedChange> failures = new HashMap<>();

    /// The lost members that each notice of a repair still asks to remove.
    private final Map<WindowNotice, Set<String>> removals = new HashMap<>();

    /// The notices of shutdowns, and whether each says that the hosts are off.
    private final Map<WindowNotice, Boolean> shutdowns = new HashMap<>();

    private boolean wasSilent;
    private boolean wasShutDown;

    /// Watches the causes of notices.
    ///
    /// @param notices the window's modifiable list
    NoticeCauses(List<WindowNotice> notices) {
        this.notices = notices;
    }

    /// Records that a notice reports the failure of a change.
    void untilSuccess(WindowNotice notice, PlannedChange change) {
        failures.keySet().retainAll(notices);
        failures.put(notice, change);
    }

    /// Records that a notice asks to remove members. One that names none stays.
    void untilRemoved(WindowNotice notice, List<String> members) {
        if (!members.isEmpty()) {
            removals.put(notice, new HashSet<>(members));
        }
    }

    /// Records that a notice tells whether the power may be cut. It goes when the startup begins
    /// or, if it says that the hosts are off, when the cluster answers again.
    void untilStartup(WindowNotice notice, boolean hostsOff) {
        shutdowns.put(notice, hostsOff);
    }

    /// Removes the failures of equal changes, and of creations that this one settles. Any other
    /// change may have left their cause in place.
    void succeeded(PlannedChange change) {
        notices.removeIf(notice ->
                change.equals(failures.get(notice))
                        || (failures.get(notice) instanceof DefinitionPlan failed
                                && settles(change, failed.wanted().entity())));
    }

    /// Returns whether a change has created or deleted a pool or network.
    private static boolean settles(PlannedChange change, Subject begun) {
        return switch (change) {
            case DefinitionPlan creation ->
                    creation.wanted().entity().equals(begun) && creation.silent().isEmpty();
            case ResourceDeletion deletion -> deletion.users().containsKey(begun);
            default -> false;
        };
    }

    void observe(ClusterImage image) {
        observeShutdown(image);
        observeRemovals(image);
    }

    private void observeShutdown(ClusterImage image) {
        boolean silent = image.link() instanceof Link.Interrupted;
        boolean shutDown = OwnWork.of(image).shutdown().isPresent();
        shutdowns.forEach((notice, hostsOff) -> {
            if ((wasShutDown && !shutDown) || (hostsOff && wasSilent && !silent)) {
                notices.remove(notice);
            }
        });
        shutdowns.keySet().retainAll(notices);
        wasSilent = silent;
        wasShutDown = shutDown;
    }

    /// Removes the notices whose members have each left, even if a new host has since taken a name.
    private void observeRemovals(ClusterImage image) {
        if (removals.isEmpty() || image.members().isEmpty()) {
            return;
        }
        removals.forEach((notice, members) -> {
            members.removeIf(name -> image.member(name).isEmpty());
            if (members.isEmpty()) {
                notices.remove(notice);
            }
        });
        removals.keySet().retainAll(notices);
    }
}
