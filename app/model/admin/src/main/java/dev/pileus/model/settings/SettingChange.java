package dev.pileus.model.settings;

import dev.pileus.model.change.Task;
import java.util.List;
import java.util.Map;

/// The change of one server key. An empty value means that the key is unset. Never prints a secret.
///
/// @param member empty for a cluster-wide key, and on a standalone server
/// @param before the value that the user saw; any other value on the server is not overwritten
public record SettingChange(String member, String key, String before, String after) {

    /// Returns whether the key already has the wanted value in a configuration.
    public boolean isMadeIn(Map<String, String> config) {
        return ServerKeys.same(key, after, config.getOrDefault(key, ""));
    }

    /// Returns whether the key has neither its old nor its wanted value in a configuration.
    public boolean conflictsWith(Map<String, String> config) {
        return !isMadeIn(config) && !ServerKeys.same(key, before, config.getOrDefault(key, ""));
    }

    /// Returns the task that writes this key alone, for a plan that has no image of the cluster.
    public Task write() {
        return new SettingsWrite(member, List.of(this));
    }

    boolean changesNothing() {
        return ServerKeys.same(key, before, after);
    }

    /// Returns whether the old or the new value must not be shown, logged or saved.
    public boolean isSecret() {
        return SecretValues.isSecret(key, before) || SecretValues.isSecret(key, after);
    }

    @Override
    public String toString() {
        return "SettingChange[" + (member.isEmpty() ? key : member + ": " + key) + "]";
    }
}
