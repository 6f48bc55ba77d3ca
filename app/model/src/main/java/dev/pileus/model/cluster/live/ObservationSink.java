package dev.pileus.model.cluster.live;

/// Adds what the console learns outside of the REST API to the observations of a live image.
public interface ObservationSink {
    /// Replaces the value of the same type, and publishes the image. Thread-safe.
    void observe(Record value);
}
