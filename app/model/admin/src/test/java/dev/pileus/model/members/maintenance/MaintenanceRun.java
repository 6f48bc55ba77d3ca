package dev.pileus.model.members.maintenance;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Runs the plan of an evacuation or restore for a test, and judges where its instances are.
public final class MaintenanceRun {

    private final ServerApi server;
    private final Duration silence;

    public MaintenanceRun(ServerApi server) {
        this(server, MaintenanceRunner.IDLE_TIMEOUT);
    }

    MaintenanceRun(ServerApi server, Duration silence) {
        this.server = server;
        this.silence = silence;
    }

    /// Runs the plan and blocks until it has ended. An interrupt ends the wait, not the server's
    /// operation.
    ///
    /// @throws IllegalArgumentException if the plan has obstacles
    public MaintenanceResult carryOut(MaintenanceForecast plan) {
        return carryOut(plan, () -> false);
    }

    /// Runs the plan as one that the user can cancel.
    public MaintenanceResult carryOut(MaintenanceForecast plan, BooleanSupplier stopped) {
        var readBack = StepContext.detached(server).readBack();
        var runner =
                new MaintenanceRunner(
                        new StepContext(server, stopped, _ -> {}, readBack),
                        plan,
                        silence,
                        Progress.NONE);
        var result = runner.run();
        return result.isDone() && result.instances().isEmpty()
                ? runner.check(result.ending())
                : result;
    }
}
