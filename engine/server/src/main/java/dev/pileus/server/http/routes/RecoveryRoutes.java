package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.domain.recovery.RecoveryFindings;
import dev.pileus.domain.recovery.RecoveryService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `/internal/recover`, which `incus admin recover` calls. As in Incus, `?target=` is ignored.
public final class RecoveryRoutes implements Routes {
    private final RecoveryService recovery;

    public RecoveryRoutes(RecoveryService recovery) {
        this.recovery = recovery;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.post("/internal/recover/validate", Access.TRUSTED, this::validate)
                .post("/internal/recover/import", Access.TRUSTED, this::recover);
    }

    private ApiResponse validate(Request request) {
        return shown(recovery.validate(pools(request)));
    }

    /// Answers as [#validate] does, with status 200, if a dependency is missing.
    private ApiResponse recover(Request request) {
        var findings = recovery.recover(pools(request));
        return findings.missing().isEmpty() ? ApiResponse.done() : shown(findings);
    }

    private static List<NewStoragePool> pools(Request request) {
        var pools = request.document(PoolList.class).pools();
        if (pools == null || pools.contains(null)) {
            throw new ApiException(400, "Invalid list of storage pools");
        }
        return pools;
    }

    private static ApiResponse shown(RecoveryFindings findings) {
        return ApiResponse.of(
                Map.of(
                        "UnknownVolumes",
                        findings.volumes().stream().map(RecoveryRoutes::fields).toList(),
                        "DependencyErrors",
                        findings.missing(),
                        "Skipped",
                        findings.skipped()));
    }

    private static Map<String, Object> fields(RecoveryFindings.Entry entry) {
        return Map.of(
                "name",
                entry.name(),
                "type",
                entry.type(),
                "snapshotCount",
                entry.snapshots(),
                "project",
                entry.project(),
                "pool",
                entry.pool());
    }

    /// The request body of both routes.
    record PoolList(@Nullable List<NewStoragePool> pools) {}
}
