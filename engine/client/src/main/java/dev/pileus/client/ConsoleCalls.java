package dev.pileus.client;

import dev.pileus.api.Operation;
import java.util.Map;
import java.util.function.Function;

/// `/1.0/instances/NAME/console`: the consoles of a running instance, which need no agent. Incus
/// admits one session per instance, whether text or graphical.
public final class ConsoleCalls {
    private static final int SCREENSHOT_LIMIT = 64 << 20;

    private final Calls calls;
    private final String project;
    private final String name;

    ConsoleCalls(Calls calls, String project, String name) {
        this.calls = calls;
        this.project = project;
        this.name = name;
    }

    /// Returns whether a failure means that another session has the console. Only its text tells.
    public static boolean isInUse(ClientException failure) {
        return failure.failure() instanceof Failure.Refused(_, var text)
                && text.contains("console is already connected");
    }

    /// Attaches to the text console, with 80 columns and 25 rows until it is resized.
    ///
    /// @param force whether to disconnect another session; needs `console_force`
    public TerminalSession text(boolean force) {
        return attach(
                Map.of("type", "console", "width", 80, "height", 25, "force", force),
                operation -> TerminalSession.open(calls, operation).connected());
    }

    /// Attaches to the graphical console of a virtual machine; needs `console_vga_type`.
    ///
    /// @param force whether to disconnect another session; needs `console_force`
    public VgaSession vga(boolean force) {
        return attach(
                Map.of("type", "vga", "force", force),
                operation -> new VgaSession(calls, operation));
    }

    /// Returns a virtual machine's screen as PNG, and disturbs no session; needs
    /// `instance_console_screenshot`.
    public byte[] screenshot() {
        return new Transfer(calls, request("GET").query("type", "vga")).bytes(SCREENSHOT_LIMIT);
    }

    /// Cancels the operation if its websockets fail, since it would occupy the console for ever.
    private <T> T attach(Map<String, Object> body, Function<Operation, T> connect) {
        var operation = calls.send(request("POST").body(body)).as(Operation.class);
        try {
            return connect.apply(operation);
        } catch (ClientException failure) {
            try {
                new OperationCalls(calls).cancel(operation.id());
            } catch (ClientException uncancelled) {
                failure.addSuppressed(uncancelled);
            }
            throw failure;
        }
    }

    private ApiRequest request(String method) {
        return ApiRequest.of(method, "instances", name, "console").query("project", project);
    }
}
