package dev.pileus.tooling;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.pileus.tooling.HouseRulesTest.member;
import static dev.pileus.tooling.HouseRulesTest.named;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.pileus.model.actions.MaintenanceRun;
import dev.pileus.model.actions.PlanProgress;
import dev.pileus.model.internal.forecast.start.Hazard;
import dev.pileus.model.internal.wiring.Contexts;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.members.MemberRemoval;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.plan.RemovalForecast;
import dev.pileus.model.plan.RestorePlan;
import dev.pileus.model.plan.SafeToReboot;
import dev.pileus.model.plan.internal.ReleasedForecasts;
import dev.pileus.model.planfile.PlanInputs;
import dev.pileus.model.planfile.SavedPlan;

/// Keeps the encoding of forecasts and facts in the released entry points.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class ForecastRulesTest {
    /// The released classes that take or return a forecast.
    private static final String RELEASED =
            "EvacuationPlan|RestorePlan|RemovalForecast|SafeToReboot|MemberRequest|MaintenancePlan"
                    + "|MemberRemoval|MaintenanceRun|PlanProgress|CautionTexts|DoubtTexts";

    /// `PlanEffects` also describes the released plans that a program has built.
    @ArchTest
    static final ArchRule onlyReleasedEntryPointsEncodeAndDecode =
            noClasses()
                    .that(not(named(RELEASED + "|ReleasedForecasts|PlanEffects")))
                    .should()
                    .accessTargetWhere(member(ReleasedForecasts.class, ".*"))
                    .because("a warning's text must not decide which instances are moved");

    @ArchTest
    static final ArchRule internalCodeUsesTypedForecasts =
            noClasses()
                    .that(not(named(RELEASED)))
                    .should()
                    .accessTargetWhere(
                            member(EvacuationPlan.class, "of")
                                    .or(member(RestorePlan.class, "of"))
                                    .or(member(RemovalForecast.class, "of"))
                                    .or(member(SafeToReboot.class, "of|verdict"))
                                    .or(member(MaintenancePlan.class, "<init>"))
                                    .or(member(MemberRemoval.class, "of|<init>"))
                                    .or(member(MaintenanceRun.class, "carryOut"))
                                    .or(member(PlanProgress.class, "of")))
                    .because("these encode or decode; Forecaster returns the typed values");

    @ArchTest
    static final ArchRule onlyReleasedEntryPointsWrapFacts =
            noClasses()
                    .that(
                            not(
                                    named(
                                            "Plannable|PlanInputs|SavedPlan|PlanFile|PlanApplication|Requests")))
                    .should()
                    .accessTargetWhere(
                            member(Contexts.class, "of|facts")
                                    .or(member(SavedPlan.class, "of"))
                                    .or(member(PlanInputs.class, "contextFor")))
                    .because("internal code passes PlanFacts");

    /// `ReplicaStops` and `CapacityRules` need the keys that plan files and run files hold.
    @ArchTest
    static final ArchRule aHazardIsNotToldByItsText =
            noClasses()
                    .that(not(named("Hazard|StartRisk|ReplicaStops|CapacityRules")))
                    .should()
                    .accessTargetWhere(member(Hazard.class, "textKey"))
                    .because("a message key is no flag");
}
