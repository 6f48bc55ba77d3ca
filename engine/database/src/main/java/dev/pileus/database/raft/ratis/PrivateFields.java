package dev.pileus.database.raft.ratis;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/// Accesses the fields of Ratis' objects for which it has no API.
public final class PrivateFields {

    private PrivateFields() {}

    public static Object get(Object owner, String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }

    static void set(Object owner, String name, @Nullable Object value)
            throws ReflectiveOperationException {
        field(owner, name).set(owner, value);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (var field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(name);
    }
}
