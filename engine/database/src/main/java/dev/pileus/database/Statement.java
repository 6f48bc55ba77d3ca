package dev.pileus.database;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// One SQL statement of a write. It must be deterministic: it has the same effect on every replica,
/// whenever it runs there.
///
/// @param arguments null, String, Long, Double or byte[]; Integer and Boolean are converted to Long
/// @param expectedRows how many rows it must change; any other count rolls back the whole batch
public record Statement(String sql, List<@Nullable Object> arguments, OptionalInt expectedRows) {
    public Statement {
        var copy = new ArrayList<@Nullable Object>(arguments.size());
        for (var argument : arguments) {
            copy.add(stored(argument));
        }
        arguments = Collections.unmodifiableList(copy);
    }

    /// Creates a statement that may change any number of rows.
    public static Statement of(String sql, @Nullable Object... arguments) {
        return new Statement(
                sql, Collections.unmodifiableList(list(arguments)), OptionalInt.empty());
    }

    /// Returns a copy that must change exactly the given number of rows.
    public Statement expecting(int rows) {
        return new Statement(sql, arguments, OptionalInt.of(rows));
    }

    private static List<@Nullable Object> list(@Nullable Object[] arguments) {
        var list = new ArrayList<@Nullable Object>(arguments.length);
        Collections.addAll(list, arguments);
        return list;
    }

    /// Converts an argument to the type that SQLite stores: Integer and Boolean become Long, and
    /// arrays are copied.
    ///
    /// @throws IllegalArgumentException if the type is not supported
    public static @Nullable Object stored(@Nullable Object argument) {
        return switch (argument) {
            case null -> null;
            case String text -> text;
            case Long number -> number;
            case Integer number -> number.longValue();
            case Boolean flag -> flag ? 1L : 0L;
            case Double number -> number;
            case byte[] bytes -> bytes.clone();
            default ->
                    throw new IllegalArgumentException(
                            "a database holds no " + argument.getClass().getName());
        };
    }
}
