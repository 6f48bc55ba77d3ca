package dev.pileus.tooling;

import dev.pileus.base.Retry;
import dev.pileus.model.connections.ConnectionBook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `./pileus bench console`: starts a server that only answers as a large cluster would,
/// runs [RecordedDay] and then [Measurement]. Each has its own JVM, so that the console starts
/// cold.
@Command(
        name = "pileus bench console",
        description = "Measures the window with a large cluster.",
        exitCodeOnInvalidInput = 1,
        mixinStandardHelpOptions = true)
public final class ConsoleBenchMain implements Callable<Integer> {
    @Option(names = "--no-history", description = "turn the history off")
    private boolean noHistory;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "MEMBERS",
            defaultValue = "1000",
            description = "the number of members (default: ${DEFAULT-VALUE})")
    private int members;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "INSTANCES",
            defaultValue = "20000",
            description = "the number of instances (default: ${DEFAULT-VALUE})")
    private int instances;

    private ConsoleBenchMain() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ConsoleBenchMain()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("pileus-bench");
        var configuration = folder.resolve("pileus");
        try (var workspace = ToolWorkspace.in(folder)) {
            if (!startCluster(workspace, configuration)) {
                return 1;
            }
            int status =
                    workspace.runTool(
                            "RecordedDay", configuration.toString(), noHistory ? "off" : "on");
            if (status != 0) {
                return status;
            }
            var url =
                    ConnectionBook.in(configuration)
                            .connections()
                            .getFirst()
                            .endpoints()
                            .getFirst();
            var options = new ArrayList<>(List.of("--connect=large", "--size=1440x900"));
            StockListing.millis(folder.resolve("incus"), url.toString())
                    .ifPresent(millis -> options.addFirst(Measurement.LISTING + millis));
            return workspace.runTool("Measurement", options.toArray(String[]::new));
        }
    }

    /// Returns whether the server has become ready, which it signals by saving its connection.
    private boolean startCluster(ToolWorkspace workspace, Path configuration) {
        var server =
                workspace.startTool(
                        "LargeCluster",
                        configuration.toString(),
                        String.valueOf(members),
                        String.valueOf(instances));
        var connections = configuration.resolve("connections.json");
        return Retry.every(Duration.ofMillis(100))
                        .until(() -> Files.exists(connections) || server.isDone())
                && !server.isDone();
    }
}
