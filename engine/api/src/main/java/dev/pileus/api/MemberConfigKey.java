package dev.pileus.api;

/// One key of a pool or network whose value differs per member.
///
/// @param entity `storage-pool` or `network`
public record MemberConfigKey(
        String entity, String name, String key, String value, String description) {
    public MemberConfigKey {
        entity = Absent.text(entity);
        name = Absent.text(name);
        key = Absent.text(key);
        value = Absent.text(value);
        description = Absent.text(description);
    }

    /// Returns whether `other` names the same key of the same pool or network, ignoring the values.
    public boolean isValueOf(MemberConfigKey other) {
        return entity.equals(other.entity) && name.equals(other.name) && key.equals(other.key);
    }
}
