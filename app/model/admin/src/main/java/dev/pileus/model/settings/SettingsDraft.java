package dev.pileus.model.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The edits of server keys that have not been sent, in the order in which they began. Immutable.
public record SettingsDraft(List<SettingChange> changes) {

    public static final SettingsDraft EMPTY = new SettingsDraft(List.of());

    public SettingsDraft {
        changes = List.copyOf(changes);
    }

    public Optional<SettingChange> find(String member, String key) {
        return changes.stream()
                .filter(change -> change.member().equals(member) && change.key().equals(key))
                .findFirst();
    }

    /// Returns the draft with a new value for a key. An edit keeps the old value from when it
    /// began, and is dropped when its new value equals the stored one.
    ///
    /// @param stored the value on the server now
    public SettingsDraft with(String member, String key, String stored, String value) {
        var earlier = find(member, key);
        var all = new ArrayList<>(changes);
        if (ServerKeys.same(key, stored, value)) {
            earlier.ifPresent(all::remove);
        } else if (earlier.isPresent()) {
            // If the key has changed on the server since the edit began and the user types its
            // original value, records the server's current value as the old one; otherwise the edit
            // would change nothing.
            var before =
                    ServerKeys.same(key, earlier.get().before(), value)
                            ? stored
                            : earlier.get().before();
            all.set(all.indexOf(earlier.get()), new SettingChange(member, key, before, value));
        } else {
            all.add(new SettingChange(member, key, stored, value));
        }
        return new SettingsDraft(all);
    }

    public SettingsDraft without(Predicate<SettingChange> ended) {
        return new SettingsDraft(changes.stream().filter(ended.negate()).toList());
    }

    /// Returns the draft without a member's edits that are already applied, meaning that `config`
    /// holds their new values.
    ///
    /// @param member empty for the cluster-wide keys
    public SettingsDraft settled(String member, Map<String, String> config) {
        return without(change -> change.member().equals(member) && change.isMadeIn(config));
    }

    /// Resolves a conflict in favour of the user's edit: returns the draft in which the edit
    /// expects the server's current value as its old value, and so overwrites it.
    public SettingsDraft rebased(SettingChange edit, String stored) {
        return without(edit::equals).with(edit.member(), edit.key(), stored, edit.after());
    }
}
