package dev.pileus.server.http.routes;

import dev.pileus.domain.instances.logs.LogsService;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;

/// Serves `/1.0/instances/NAME/logs`: lists, downloads and deletes an instance's log files and
/// recorded exec output.
public final class LogRoutes implements Routes {
    private static final String LOGS = "/1.0/instances/{name}/logs";
    private static final String LOG = LOGS + "/{file}";
    private static final String OUTPUT = LOGS + "/exec-output";
    private static final String OUTPUT_FILE = OUTPUT + "/{file}";

    private final LogsService logs;
    private final GuestForwarding homes;

    public LogRoutes(LogsService logs, GuestForwarding homes) {
        this.logs = logs;
        this.homes = homes;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(
                        LOGS,
                        Access.PROJECT,
                        homes.atHome((request, guest) -> ApiResponse.of(logs.logs(guest))))
                .get(
                        OUTPUT,
                        Access.PROJECT,
                        homes.atHome((request, guest) -> ApiResponse.of(logs.output(guest))))
                .get(LOG, Access.PROJECT, homes.atHome(this::show))
                .delete(LOG, Access.PROJECT, homes.atHome(this::remove))
                .get(OUTPUT_FILE, Access.PROJECT, homes.atHome(this::showOutput))
                .delete(OUTPUT_FILE, Access.PROJECT, homes.atHome(this::removeOutput));
    }

    private ApiResponse show(Request request, HostedInstance guest) {
        return HostFile.answer(logs.log(guest, request.parameter("file")));
    }

    private ApiResponse remove(Request request, HostedInstance guest) {
        logs.removeLog(guest, request.parameter("file"));
        return ApiResponse.done();
    }

    private ApiResponse showOutput(Request request, HostedInstance guest) {
        return HostFile.answer(logs.outputFile(guest, request.parameter("file")));
    }

    private ApiResponse removeOutput(Request request, HostedInstance guest) {
        logs.removeOutput(guest, request.parameter("file"));
        return ApiResponse.done();
    }
}
