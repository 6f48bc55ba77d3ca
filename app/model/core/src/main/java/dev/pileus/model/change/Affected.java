package dev.pileus.model.change;

import dev.pileus.model.cluster.InstanceKey;

/// The subject of an [Effect].
///
/// @param name as users know it, and distinct among the subjects of its type in one plan
public record Affected(Type type, String name) {

    /// What a headline counts.
    public enum Type {
        INSTANCE,
        VOLUME,
        SNAPSHOT,
        BACKUP,

        /// A backup that the retention policy no longer keeps.
        EXPIRED_BACKUP,

        IMAGE,
        POOL,
        DISK,
        FILE,
        PORT,
        NETWORK,
        SERVICE,
        CLIENT,
        MEMBER,
        DATABASE,
        /// A profile, a project, or another set of settings.
        DEFINITION;

        public Affected named(String name) {
            return new Affected(this, name);
        }
    }

    public static final Affected DATABASE = new Affected(Type.DATABASE, "");

    public static Affected of(InstanceKey instance) {
        return new Affected(Type.INSTANCE, instance.title());
    }

    public static Affected of(DataIdentity data) {
        var type =
                switch (data.kind()) {
                    case INSTANCE -> Type.INSTANCE;
                    case VOLUME -> Type.VOLUME;
                    case POOL -> Type.POOL;
                    case PROJECT -> Type.DEFINITION;
                };
        return new Affected(type, data.title());
    }

    /// Returns the snapshot of an instance or volume.
    public static Affected snapshot(String owner, String name) {
        return new Affected(Type.SNAPSHOT, owner + "/" + name);
    }
}
