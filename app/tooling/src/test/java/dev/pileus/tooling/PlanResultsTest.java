package dev.pileus.tooling;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.ReadBack;
import java.util.Map;

/// Requires each task, and each plan that has no tasks, to state its expected result.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class PlanResultsTest {
    private static final String WRAPS = "runs another plan, which states the result";
    private static final String READS = "changes nothing on a server";
    private static final String REPAIRS = "runs on hosts; the repair ends with RepairSteps$Verify";

    /// Those that state no result, with the reason. Add none.
    private static final Map<String, String> WITHOUT_RESULT =
            Map.ofEntries(
                    entry("AddressChange$Check", READS),
                    entry("AddressChange$OnEach", REPAIRS),
                    entry(
                            "ArchiveImport$OfBucket",
                            "runs only within a task that states the result"),
                    entry(
                            "ArchiveImport$OfInstance",
                            "runs only within a task that states the result"),
                    entry(
                            "ArchiveImport$OfVolume",
                            "runs only within a task that states the result"),
                    entry(
                            "CephRemovalPlan$Part",
                            "runs on hosts; the removal of the member is read back"),
                    entry(
                            "ClientRestriction$Change",
                            "runs only within ClientRestriction$Restrict"),
                    entry(
                            "ClientSteps$Trust",
                            "compares the stored entry, and removes a wider one"),
                    entry("CopyRun$Stage", "CopyRun states the result"),
                    entry("DatabaseRepair$StillLost", READS),
                    entry("ExportPlan$Export", READS),
                    entry("JoinPlan$Join", "its caller follows the join in the cluster's state"),
                    entry("MissingSubject", READS),
                    entry("ProofPlan", "ProofRun states the result"),
                    entry("Reconfiguration", REPAIRS),
                    entry("RecordedBackupPlan", "its completion states the result"),
                    entry("RefusedPlan", READS),
                    entry("RemovalTasks$Carry", "verifies the copy before it deletes the original"),
                    entry("ReopenedPlan", WRAPS),
                    entry("RepairSteps$Command", REPAIRS),
                    entry("RepairSteps$Verify", READS),
                    entry("TransferRun$Stage", "TransferRun states the result"));

    @ArchTest
    static void everyPlanStatesItsResult(JavaClasses classes) {
        var silent =
                classes.stream()
                        .filter(PlanResultsTest::runs)
                        .filter(type -> !statesResult(type))
                        .map(type -> type.getName().substring(type.getPackageName().length() + 1));

        assertThat(silent)
                .as("Implement Expecting or call ReadBack; take what does so off the list")
                .containsExactlyInAnyOrderElementsOf(WITHOUT_RESULT.keySet());
    }

    private static boolean runs(JavaClass type) {
        return !type.isInterface()
                && (type.isAssignableTo(Task.class)
                        || (type.isAssignableTo(PlannedChange.class)
                                && !type.isAssignableTo(StepPlan.class)));
    }

    private static boolean statesResult(JavaClass type) {
        return type.isAssignableTo(Expecting.class)
                || type.getCodeUnitAccessesFromSelf().stream()
                        .filter(call -> call.getTargetOwner().isEquivalentTo(ReadBack.class))
                        .anyMatch(call -> call.getName().matches("expect|found"));
    }
}
