package dev.pileus.database;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Statements that are applied together, in order, or not at all.
public record Batch(List<Statement> statements) {
    public Batch {
        statements = List.copyOf(statements);
    }

    public static Batch of(Statement... statements) {
        return new Batch(List.of(statements));
    }

    /// Returns a batch of a single statement, as [Builder#run] adds it.
    public static Batch run(String sql, @Nullable Object... arguments) {
        return builder().run(sql, arguments).build();
    }

    /// Returns a batch of a single statement, as [Builder#one] adds it.
    public static Batch one(String sql, @Nullable Object... arguments) {
        return builder().one(sql, arguments).build();
    }

    public static Batch empty() {
        return new Batch(List.of());
    }

    /// Returns this batch followed by another.
    public Batch and(Batch next) {
        return builder().add(this).add(next).build();
    }

    public boolean isEmpty() {
        return statements.isEmpty();
    }

    public static Builder builder() {
        return new Builder();
    }

    /// Collects statements; not for sharing between threads.
    public static final class Builder {
        private final List<Statement> statements = new ArrayList<>();

        private Builder() {}

        public Builder add(Statement statement) {
            statements.add(statement);
            return this;
        }

        public Builder add(Batch batch) {
            statements.addAll(batch.statements());
            return this;
        }

        /// Adds a statement that may change any number of rows.
        public Builder run(String sql, @Nullable Object... arguments) {
            return add(Statement.of(sql, arguments));
        }

        /// Adds a statement that must change exactly one row. Any other count rolls the batch back,
        /// and `Database.decide` retries.
        public Builder one(String sql, @Nullable Object... arguments) {
            return add(Statement.of(sql, arguments).expecting(1));
        }

        public Batch build() {
            return new Batch(statements);
        }
    }
}
