package dev.pileus.tooling;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Keeps the packages of all modules, at every depth, free of dependency cycles.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class PackageCyclesTest {
    private static final String MODEL = "dev.pileus.model.";

    /// A released method cannot leave its package, nor can the values that it takes and returns.
    /// Internal code that the method needs, and that works on those values, is therefore part of a
    /// cycle.
    private static final List<ForcedCycle> FORCED =
            List.of(
                    new ForcedCycle("actions.MaintenanceRun", "carryOut", "internal.maintenance"),
                    new ForcedCycle("change.PlanRunner", "run", "internal.steps"),
                    new ForcedCycle("health.HealthChecks", "assess", "health.internal"),
                    new ForcedCycle("history.EntryTexts", "sentence", "internal.history"),
                    new ForcedCycle("members.MaintenancePlan", "sheet", "internal.members"),
                    new ForcedCycle("plan.EvacuationPlan", "of", "internal.forecast.start"),
                    new ForcedCycle("plan.SafeToReboot", "verdict", "plan.internal"),
                    new ForcedCycle("planfile.SavedPlan", "of", "planfile.internal"),
                    new ForcedCycle("request.Plannable", "plan", "internal.wiring"),
                    new ForcedCycle("rolling.RollingRunner", "hosts", "rolling.internal"),
                    new ForcedCycle("store.ClusterImage", "new", "internal.state"));

    /// The state of a cluster, the forecasts about it, and the runner; each with its internals.
    private static final List<String> BELOW_PLANNING =
            List.of(
                    "text",
                    "server",
                    "store",
                    "state",
                    "connections",
                    "resource",
                    "rights",
                    "plan",
                    "forecast",
                    "forecast.start",
                    "ties",
                    "scriptlet",
                    "services",
                    "change",
                    "readback",
                    "steps",
                    "calls");

    @ArchTest
    static void packagesHaveNoCycles(JavaClasses classes) {
        var rule = slices().matching("dev.pileus.(**)").should().beFreeOfCycles();
        for (var cycle : FORCED) {
            rule =
                    rule.ignoreDependency(
                            describe("released", (JavaClass type) -> isIn(type, cycle.from())),
                            describe("internal", (JavaClass type) -> isIn(type, cycle.to())));
        }
        rule.because("a package can then be read, and moved, by itself").check(classes);
    }

    @ArchTest
    static void eachExemptCycleExistsAndHasAReleasedSignature(JavaClasses classes)
            throws IOException {
        var released = ReleasedApiTest.released("model");

        assertThat(FORCED)
                .allSatisfy(cycle -> {
                    assertThat(released.byOwner().get(MODEL + cycle.type()))
                            .anyMatch(line -> line.matches("(.* )?" + cycle.method() + "\\(.*"));
                    assertThat(usedBy(cycle.from(), classes)).contains(cycle.to());
                    assertThat(usedBy(cycle.to(), classes)).contains(cycle.from());
                });
    }

    @ArchTest
    static void planningKnowsNoFeature(JavaClasses classes) {
        assertThat(usedBy(MODEL + "internal.readback", classes))
                .allMatch(name -> name.endsWith(".text"));
        assertThat(usedBy(MODEL + "internal.planning", classes))
                .map(name -> name.substring(MODEL.length()).replaceAll("^internal.|.internal$", ""))
                .isSubsetOf(BELOW_PLANNING);
    }

    /// Returns the packages of the model that a package uses, directly or through others.
    private static Set<String> usedBy(String start, JavaClasses classes) {
        var found = new HashSet<String>();
        var pending = new ArrayDeque<>(List.of(start));
        while (!pending.isEmpty()) {
            classes.getPackage(pending.remove()).getClassDependenciesFromThisPackage().stream()
                    .map(dependency -> dependency.getTargetClass().getPackageName())
                    .filter(name -> name.startsWith(MODEL) && found.add(name))
                    .forEach(pending::add);
        }
        return found;
    }

    private static boolean isIn(JavaClass type, String name) {
        return type.getPackageName().equals(name);
    }

    /// Lets the package of a released type use an internal package. Names are below the model.
    private record ForcedCycle(String type, String method, String internal) {
        String from() {
            return MODEL + type.substring(0, type.lastIndexOf('.'));
        }

        String to() {
            return MODEL + internal;
        }
    }
}
