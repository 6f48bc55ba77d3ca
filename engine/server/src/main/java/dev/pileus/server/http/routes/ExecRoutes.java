package dev.pileus.server.http.routes;

import dev.pileus.api.InstanceExec;
import dev.pileus.api.InstanceExec.InstanceConsole;
import dev.pileus.domain.instances.console.ConsoleService;
import dev.pileus.domain.instances.exec.ExecService;
import dev.pileus.domain.instances.exec.ExecService.Client;
import dev.pileus.domain.instances.logs.LogsService;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Map;

/// `/1.0/instances/NAME/exec` and `/console`: start operations whose websockets carry the input and
/// output.
public final class ExecRoutes implements Routes {
    private static final String INSTANCE = "/1.0/instances/{name}";
    private static final String CONSOLE = INSTANCE + "/console";

    private final ExecService commands;
    private final ConsoleService consoles;
    private final LogsService logs;
    private final GuestForwarding homes;

    public ExecRoutes(
            ExecService commands,
            ConsoleService consoles,
            LogsService logs,
            GuestForwarding homes) {
        this.commands = commands;
        this.consoles = consoles;
        this.logs = logs;
        this.homes = homes;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.post(INSTANCE + "/exec", Access.PROJECT, homes.atHome(this::exec))
                .post(CONSOLE, Access.PROJECT, homes.atHome(this::open))
                .get(CONSOLE, Access.PROJECT, homes.atHome(this::show))
                .delete(CONSOLE, Access.PROJECT, homes.atHome(this::empty));
    }

    private ApiResponse exec(Request request, HostedInstance guest) {
        return ApiResponse.accepted(
                commands.start(guest, request.document(InstanceExec.class), client(request)));
    }

    private ApiResponse open(Request request, HostedInstance guest) {
        return ApiResponse.accepted(consoles.open(guest, request.document(InstanceConsole.class)));
    }

    private ApiResponse show(Request request, HostedInstance guest) {
        var log = logs.console(guest);
        return Files.exists(log)
                ? HostFile.answer(log)
                : new ApiResponse.Stream(200, Map.of("Content-Length", "0"), output -> {});
    }

    private ApiResponse empty(Request request, HostedInstance guest) {
        logs.emptyConsole(guest);
        return ApiResponse.done();
    }

    /// Recognizes the libraries of Incus and LXD by their `User-Agent`.
    private static Client client(Request request) {
        var agent = request.header("User-Agent").toLowerCase(Locale.ROOT);
        if (agent.contains("incus")) {
            return Client.INCUS;
        }
        return agent.startsWith("lxd ") || agent.startsWith("terraform-provider-lxd")
                ? Client.LXD
                : Client.OTHER;
    }
}
