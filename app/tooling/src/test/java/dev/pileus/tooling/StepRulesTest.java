package dev.pileus.tooling;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.pileus.tooling.HouseRulesTest.member;
import static dev.pileus.tooling.HouseRulesTest.named;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.pileus.client.OperationCalls;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ContextTask;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.ReleasedTasks;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.forecast.scriptlet.ScriptletGuard;

/// Keeps hidden arguments, and the wait for operations, in the console's adapters.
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
                    .doNotBelongToAnyOf(Task.class, ReleasedTasks.class, ScriptletGuard.class)
                    .should()
                    .dependOnClassesThat(
                            assignableTo(ScopedValue.class).or(assignableTo(ThreadLocal.class)))
                    .because("no signature shows such a value, and another thread loses it");

    @ArchTest
    static final ArchRule onlyAdaptersLookUpTheirContext =
            noClasses()
                    .that(not(named("ContextTask|CephRemovalPlan")))
                    .should()
                    .accessTargetWhere(member(ReleasedTasks.class, "context"))
                    .because("internal code takes a StepContext as an argument");

    @ArchTest
    static final ArchRule ownCodePassesItsContextOn =
            noClasses()
                    .should()
                    .accessTargetWhere(member(Task.class, "isStopped"))
                    .because("within a ContextTask, it would miss the user's cancellation");

    @ArchTest
    static final ArchRule tasksRunInAContext =
            noClasses()
                    .that()
                    .doNotBelongToAnyOf(Task.class, ContextTask.class, ReleasedTasks.class)
                    .should()
                    .accessTargetWhere(
                            describe("a task runs with only a server", StepRulesTest::dropsContext))
                    .because("only StepContext.run passes the cancellation and the step on");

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

    private static boolean dropsContext(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        boolean mayNeedContext =
                owner.isAssignableTo(ContextTask.class)
                        || (owner.isInterface() && owner.isAssignableTo(Task.class));
        return mayNeedContext
                && access.getName().equals("run")
                && access.getTarget() instanceof CodeUnitAccessTarget method
                && !method.getRawParameterTypes().isEmpty()
                && method.getRawParameterTypes().getFirst().isEquivalentTo(ServerApi.class);
    }
}
