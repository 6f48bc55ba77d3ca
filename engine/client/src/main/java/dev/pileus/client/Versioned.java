package dev.pileus.client;

/// An object together with the ETag of its writable part. Sending the ETag with an update makes the
/// server refuse it (412) after a concurrent change.
public record Versioned<T>(T value, String etag) {}
