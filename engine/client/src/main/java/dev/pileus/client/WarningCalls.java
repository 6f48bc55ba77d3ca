package dev.pileus.client;

import dev.pileus.api.Warning;
import java.util.List;
import java.util.Map;

/// `/1.0/warnings`: problems that the servers have recorded for the administrator.
public final class WarningCalls {
    private final Calls calls;

    WarningCalls(Calls calls) {
        this.calls = calls;
    }

    public List<Warning> list() {
        return calls.send(ApiRequest.of("GET", "warnings").query("recursion", "1"))
                .listOf(Warning.class);
    }

    /// Marks a warning as seen.
    public void acknowledge(String uuid) {
        var status = Map.of("status", "acknowledged");
        calls.change(ApiRequest.of("PUT", "warnings", uuid).body(status));
    }

    public void delete(String uuid) {
        calls.change(ApiRequest.of("DELETE", "warnings", uuid));
    }
}
