package dev.pileus.api;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The JSON wrapper of every API response (contract 1).
///
/// @param type `sync`, `async` or `error`; any other value means the peer is not Incus or LXD
/// @param statusCode a number of [StatusCode]; 200 for `sync`, 100 for `async`, 0 for `error`
/// @param operation `/1.0/operations/UUID` of an `async` answer, perhaps with a query; else empty
/// @param errorCode the HTTP status of an `error` answer
/// @param metadata the payload; `null` if there is none
public record Envelope(
        String type,
        String status,
        int statusCode,
        String operation,
        int errorCode,
        String error,
        @Nullable JsonNode metadata) {
    public Envelope {
        type = Absent.text(type);
        status = Absent.text(status);
        operation = Absent.text(operation);
        error = Absent.text(error);
    }

    public boolean isSync() {
        return type.equals("sync");
    }

    public boolean isAsync() {
        return type.equals("async");
    }

    public boolean isError() {
        return type.equals("error");
    }
}
