package dev.pileus.desktop.map;

import dev.pileus.model.cluster.InstanceKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The members or instances selected on the map. It is kept in sync with the window's selection, so
/// that shortcuts and the inspector always apply to the highlighted cards.
final class MapSelection {
    private final MapActions actions;
    private final Runnable changed;
    private Set<String> members = Set.of();
    private Set<InstanceKey> instances = Set.of();
    private boolean locked;

    MapSelection(MapActions actions, Runnable changed) {
        this.actions = actions;
        this.changed = changed;
    }

    /// Sets whether the map's cards ignore mouse, keys and menus, as they do while a past state is
    /// shown.
    void lock(boolean nowLocked) {
        locked = nowLocked;
    }

    boolean isLocked() {
        return locked;
    }

    Set<String> members() {
        return members;
    }

    /// Returns the selected member; null unless exactly one is selected.
    @Nullable String member() {
        return members.size() == 1 ? members.iterator().next() : null;
    }

    Set<InstanceKey> instances() {
        return instances;
    }

    /// Returns the selected instance; null unless exactly one is selected.
    @Nullable InstanceKey instance() {
        return instances.size() == 1 ? instances.iterator().next() : null;
    }

    /// Sets what is highlighted on the map, without changing the window's selection.
    void mark(Set<String> newMembers, Set<InstanceKey> newInstances) {
        if (!newMembers.equals(members) || !newInstances.equals(instances)) {
            members = newMembers;
            instances = newInstances;
            changed.run();
        }
    }

    void select(String newMember) {
        mark(Set.of(newMember), Set.of());
        actions.select(List.of(newMember));
    }

    /// Adds a member to the selection, or removes it if it is selected.
    void toggle(String member) {
        var now = new LinkedHashSet<>(members);
        if (!now.remove(member)) {
            now.add(member);
        }
        if (now.isEmpty()) {
            clear();
        } else {
            mark(now, Set.of());
            actions.select(List.copyOf(now));
        }
    }

    /// Adds an instance to the selection, or removes it if it is selected.
    void toggle(InstanceKey instance) {
        var now = new LinkedHashSet<>(instances);
        if (!now.remove(instance)) {
            now.add(instance);
        }
        if (now.isEmpty()) {
            clear();
        } else {
            mark(Set.of(), now);
            actions.selectInstances(List.copyOf(now));
        }
    }

    void select(InstanceKey newInstance) {
        mark(Set.of(), Set.of(newInstance));
        actions.selectInstances(List.of(newInstance));
    }

    void clear() {
        mark(Set.of(), Set.of());
        actions.deselect();
    }

    /// Selects a member and opens the inspector on it.
    void inspect(String newMember) {
        mark(Set.of(newMember), Set.of());
        actions.inspect(newMember);
    }

    void inspect(InstanceKey newInstance) {
        mark(Set.of(), Set.of(newInstance));
        actions.inspect(newInstance);
    }
}
