package dev.pileus.tooling;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Keeps the packages of all modules, at every depth, free of dependency cycles.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class PackageCyclesTest {
    private static final String MODEL = "dev.pileus.model.";

    /// The cycles between a package and its internals, which are left to be cut. Add none.
    private static final List<KnownCycle> KNOWN =
            List.of(
                    new KnownCycle("change", "internal.steps"),
                    new KnownCycle("health", "health.internal"),
                    new KnownCycle("history", "internal.history"),
                    new KnownCycle("members", "internal.members"),
                    new KnownCycle("plan", "internal.forecast.start"),
                    new KnownCycle("plan", "plan.internal"),
                    new KnownCycle("planfile", "planfile.internal"),
                    new KnownCycle("request", "internal.wiring"),
                    new KnownCycle("rolling", "rolling.internal"),
                    new KnownCycle("store", "internal.state"));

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
        for (var cycle : KNOWN) {
            rule =
                    rule.ignoreDependency(
                            describe("outer", (JavaClass type) -> isIn(type, cycle.from())),
                            describe("internal", (JavaClass type) -> isIn(type, cycle.to())));
        }
        rule.because("a package can then be read, and moved, by itself").check(classes);
    }

    @ArchTest
    static void eachExemptCycleExists(JavaClasses classes) {
        assertThat(KNOWN)
                .allSatisfy(cycle -> {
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

    /// Lets a package use an internal one that uses it. Names are below the model.
    private record KnownCycle(String outer, String internal) {
        String from() {
            return MODEL + outer;
        }

        String to() {
            return MODEL + internal;
        }
    }
}
