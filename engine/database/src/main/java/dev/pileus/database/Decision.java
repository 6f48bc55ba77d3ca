package dev.pileus.database;

/// A batch computed from a read, and the result to return once the batch is applied.
///
/// @param batch empty when nothing has to change
public record Decision<T>(Batch batch, T result) {
    /// Returns a decision that writes nothing.
    public static <T> Decision<T> unchanged(T result) {
        return new Decision<>(Batch.empty(), result);
    }
}
