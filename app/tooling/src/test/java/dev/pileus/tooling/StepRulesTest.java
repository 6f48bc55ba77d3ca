package dev.pileus.tooling;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.pileus.tooling.HouseRulesTest.member;
import static dev.pileus.tooling.HouseRulesTest.named;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.pileus.client.OperationCalls;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.Task;
import dev.pileus.model.forecast.placement.ScriptletGuard;

/// Keeps the running of plans in the runner, and the wait for operations in one class.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class StepRulesTest {
    private static final String[] CONSOLE = {
        "dev.pileus.model..", "dev.pileus.desktop..", "dev.pileus.command.."
    };

    /// `ScriptletGuard` marks a thread for an assertion, and passes no value.
    @ArchTest
    static final ArchRule noValueTravelsWithTheThread =
            noClasses()
                    .that()
                    .resideInAnyPackage(CONSOLE)
                    .and()
                    .doNotBelongToAnyOf(ScriptletGuard.class)
                    .should()
                    .dependOnClassesThat(
                            assignableTo(ScopedValue.class).or(assignableTo(ThreadLocal.class)))
                    .because("no signature shows such a value, and another thread loses it");

    @ArchTest
    static final ArchRule onlyTheRunnerCreatesContexts =
            noClasses()
                    .that(not(named("PlanRunner|StepExecutor|StepContext")))
                    .should()
                    .accessTargetWhere(member(StepContext.class, "<init>"))
                    .because("a plan or step with another context has passed no guard");

    @ArchTest
    static final ArchRule nothingRunsInADetachedContext =
            noClasses()
                    .that(describe("detach a context", StepRulesTest::detaches))
                    .should()
                    .accessTargetWhere(describe("a plan or step runs", StepRulesTest::runs))
                    .because("it would pass no guard, and miss the user's cancellation");

    @ArchTest
    static final ArchRule contextsStayInTheModel =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("dev.pileus.model..")
                    .should()
                    .dependOnClassesThat()
                    .areAssignableTo(StepContext.class)
                    .because("the window and the command line run plans through PlanRunner");

    @ArchTest
    static final ArchRule oneClassWaitsForOperations =
            noClasses()
                    .that()
                    .resideInAnyPackage(CONSOLE)
                    .and()
                    .doNotBelongToAnyOf(OperationWatch.class)
                    .should()
                    .accessTargetWhere(member(OperationCalls.class, "await"))
                    .because("an end that was not seen is neither a success nor a failure");

    private static boolean detaches(JavaClass type) {
        return type.getAccessesFromSelf().stream().anyMatch(member(StepContext.class, "detached"));
    }

    private static boolean runs(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        return (owner.isAssignableTo(Task.class) || owner.isAssignableTo(PlannedChange.class))
                && access.getName().matches("run|runSteps");
    }
}
