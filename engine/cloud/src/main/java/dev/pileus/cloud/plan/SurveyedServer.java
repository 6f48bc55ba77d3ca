package dev.pileus.cloud.plan;

import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import java.util.List;
import java.util.Optional;

/// A server with the results of its checks.
///
/// @param name its host name; its address if it has not answered
/// @param report empty if it has not answered
/// @param checks what is wrong with it, errors first; empty if nothing is
public record SurveyedServer(
        String name,
        String address,
        CloudHost host,
        Optional<HostReport> report,
        List<Notice> checks) {
    public SurveyedServer {
        checks = List.copyOf(checks);
    }

    /// Returns whether the server can take part in the set-up: none of its checks found an error.
    public boolean isReady() {
        return !Notice.anyError(checks);
    }
}
