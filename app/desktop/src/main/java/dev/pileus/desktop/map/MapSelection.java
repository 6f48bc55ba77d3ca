package dev.pileus.desktop.map;

import dev.pileus.model.store.InstanceKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The members or the instance selected on the map. It is kept in sync with the window's selection,
/// so that shortcuts and the inspector always apply to the highlighted cards.
final class MapSelection {
    private final MapActions actions;
    private final Runnable changed;
    private Set<String> members = Set.of();
    private @Nullable InstanceKey instance;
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

    @Nullable InstanceKey instance() {
        return instance;
    }

    /// Sets the members or the instance highlighted on the map, without changing the window's
    /// selection.
    ///
    /// @param newInstance null if no instance is selected
    void mark(Set<String> newMembers, @Nullable InstanceKey newInstance) {
        if (!newMembers.equals(members) || !Objects.equals(newInstance, instance)) {
            members = newMembers;
            instance = newInstance;
            changed.run();
        }
    }

    void select(String newMember) {
        mark(Set.of(newMember), null);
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
            mark(now, null);
            actions.select(List.copyOf(now));
        }
    }

    void select(InstanceKey newInstance) {
        mark(Set.of(), newInstance);
        actions.select(newInstance);
    }

    void clear() {
        mark(Set.of(), null);
        actions.deselect();
    }

    /// Selects a member and opens the inspector on it.
    void inspect(String newMember) {
        mark(Set.of(newMember), null);
        actions.inspect(newMember);
    }

    void inspect(InstanceKey newInstance) {
        mark(Set.of(), newInstance);
        actions.inspect(newInstance);
    }
}
