package dev.pileus.tooling;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.freeze.FreezingArchRule.freeze;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.desktop.ConsoleDriver;
import dev.pileus.desktop.change.PlanService;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Task;
import dev.pileus.model.resources.ResourceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.function.Supplier;
import javafx.application.Platform;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.NullMarked;
import org.kordamp.ikonli.javafx.FontIcon;

/// The rules for all modules that Maven cannot enforce. Each says why it stands. A frozen rule
/// tolerates the violations that are listed in `src/test/frozen-violations`.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class HouseRulesTest {
    private static final Path ROOT = Path.of("../..");

    /// The console's classes but `Capabilities`, its parts and the rules of evacuations.
    private static final DescribedPredicate<JavaClass> OUTSIDE_CAPABILITIES =
            resideInAPackage("dev.pileus.model..")
                    .or(resideInAPackage("dev.pileus.desktop.."))
                    .or(resideInAPackage("dev.pileus.command.."))
                    .and(not(named("server\\.\\w*Capabilities|ServerRules")));

    /// Fails for a module that the POM of this one does not depend on.
    @ArchTest
    static void everyMainClassIsChecked(JavaClasses imported) throws IOException {
        try (var files = Files.walk(ROOT)) {
            var names =
                    files.map(Path::toString)
                            .filter(file -> file.matches(".*/src/main/java/.*\\.java"))
                            .map(file -> file.replaceAll(".*/src/main/java/|\\.java$", ""))
                            .map(file -> file.replace('/', '.'))
                            .toList();
            assertThat(names).hasSizeGreaterThan(500);
            assertThat(names).filteredOn(name -> !imported.contain(name)).isEmpty();
        }
    }

    @ArchTest
    static final ArchRule theConsoleShipsNoTooling =
            noClasses()
                    .that()
                    .resideInAPackage("dev.pileus.desktop..")
                    .should()
                    .haveNameMatching(".*\\.(Tour|Measurement)(\\$.*)?")
                    .orShould()
                    .implement(ConsoleDriver.class)
                    .because("tools for developers belong in app/tooling, which no package holds");

    @ArchTest
    static final ArchRule apiKnowsNobody =
            noClasses()
                    .that()
                    .resideInAPackage("dev.pileus.api..")
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("dev.pileus..")
                                    .and(not(resideInAPackage("dev.pileus.api.."))))
                    .orShould()
                    .dependOnClassesThat()
                    .resideInAnyPackage("java.nio.file..", "java.net..", "okhttp3..")
                    .because("the vocabulary is shared by engine and console and does no I/O");

    @ArchTest
    static final ArchRule clientKnowsNoScreen =
            noClasses()
                    .that()
                    .resideInAnyPackage("dev.pileus.trust..", "dev.pileus.client..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("dev.pileus.model..", "dev.pileus.desktop..", "javafx..")
                    .because("the client also serves the engine, where no screen is");

    @ArchTest
    static final ArchRule scriptsReachOnlyWhatTheirHostGives =
            noClasses()
                    .that()
                    .resideInAnyPackage("dev.pileus.starlark..", "dev.pileus.scriptlet..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("java.nio.file..", "java.net..", "java.lang.reflect..")
                    .because("a script must not reach files, the network or Java objects");

    @ArchTest
    static final ArchRule oneYamlReader =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("dev.pileus.api.yaml")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("org.yaml..")
                    .because("the library guesses types, and reads 0660 as 432");

    @ArchTest
    static final ArchRule iconsHaveTheirFontAtOnce =
            noClasses()
                    .that()
                    .doNotBelongToAnyOf(Icons.class)
                    .should()
                    .callConstructorWhere(targetOwner(type(FontIcon.class)))
                    .because("JavaFX would open every installed font in search of the glyph");

    @ArchTest
    static final ArchRule modelKnowsNoJavaFx =
            noClasses()
                    .that()
                    .resideInAnyPackage("dev.pileus.model..", "dev.pileus.command..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("javafx..", "dev.pileus.desktop..")
                    .because("plans and images are tested and used without a screen");

    @ArchTest
    static final ArchRule plansLiveInTheModel =
            classes()
                    .that()
                    .areAssignableTo(PlannedChange.class)
                    .or()
                    .areAssignableTo(Task.class)
                    .should()
                    .resideInAPackage("dev.pileus.model..")
                    .because("plans are tested, and run by commands, without a window");

    @ArchTest
    static final ArchRule plansComeFromRequests =
            noClasses()
                    .that()
                    .resideOutsideOfPackages("dev.pileus.model..", "dev.pileus.desktop.repair..")
                    .should()
                    .callCodeUnitWhere(
                            DescribedPredicate.describe(
                                    "a plan is built or proposed", HouseRulesTest::buildsPlan))
                    .because(
                            "a plan that is not made from a request misses the guards of all requests");

    private static boolean buildsPlan(JavaCall<?> call) {
        var target = call.getTarget();
        if (target.getOwner().isEquivalentTo(PlanService.class)) {
            return target.getName().equals("propose")
                    && target.getRawParameterTypes().stream()
                            .anyMatch(type -> type.isEquivalentTo(Supplier.class));
        }
        return target.getOwner().isAssignableTo(PlannedChange.class)
                && (call instanceof JavaConstructorCall
                        || target.getRawReturnType().isAssignableTo(PlannedChange.class));
    }

    @ArchTest
    static final ArchRule onlyTheRunnerExecutesSteps =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("dev.pileus.model..")
                    .should()
                    .callMethodWhere(
                            target(owner(assignableTo(Task.class))).and(target(name("run"))))
                    .because("a step that runs outside of PlanRunner passes no guard");

    /// The methods of the client's `*Calls` classes that change nothing. Any other counts as a
    /// change.
    private static final String READS =
            "get|getAt|list.*|urls|state|usage|leases|snapshots|buckets|aliases|locations|among"
                    + "|logs?|consoleLog|files|configKeys|devices|identities|resources|await"
                    + "|openToken|console|screenshot";

    @ArchTest
    static final ArchRule theWindowOnlyReadsServers =
            noClasses()
                    .that()
                    .resideInAnyPackage("dev.pileus.desktop..", "dev.pileus.command..")
                    .should()
                    .accessTargetWhere(
                            DescribedPredicate.describe(
                                    "a server is changed", HouseRulesTest::changesServer))
                    .because("a change that PlanRunner does not run passes no guard");

    /// Leaves out what has no plan: an instance's files and terminal, and cancelling an operation.
    private static boolean changesServer(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        var called = owner.getSimpleName() + "." + access.getName();
        if (called.matches("FileCalls\\..*|InstanceCalls.terminal|OperationCalls.cancel")) {
            return false;
        }
        return called.equals("CertificateReplacement.run")
                || (owner.isAssignableTo(ResourceKind.class)
                        && access.getName().matches("create|update|delete"))
                || (owner.getName().matches("dev\\.pileus\\.client\\..*Calls")
                        && !access.getName().matches(READS));
    }

    @ArchTest
    static final ArchRule onlyCapabilitiesAskWhatAServerHas =
            noClasses()
                    .that(OUTSIDE_CAPABILITIES)
                    .should()
                    .accessTargetWhere(
                            member(Server.class, "has|apiExtensions")
                                    .or(
                                            member(
                                                    Server.ServerEnvironment.class,
                                                    "storageSupportedDrivers"))
                                    .or(member(StoragePool.class, "isShared")))
                    .because("the differences between servers are found, and tested, in one place");

    @ArchTest
    static final ArchRule onlyCapabilitiesAndCommandsKnowProducts =
            noClasses()
                    .that(OUTSIDE_CAPABILITIES)
                    .and(not(named("StockCommands").or(named("JoinInstructions"))))
                    .and()
                    .resideOutsideOfPackages("..repair..", "..model.hosts")
                    .should()
                    .accessTargetWhere(member(Product.class, "[A-Z]+"))
                    .because("elsewhere a product may be shown, but decides nothing");

    @ArchTest
    static final ArchRule controllersDoNotCallServers =
            noClasses()
                    .that()
                    .haveSimpleNameEndingWith("Controller")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("dev.pileus.client..")
                    .because("a call blocks; controllers live on the screen's thread");

    @ArchTest
    static final ArchRule oneDoorToTheScreensThread =
            noClasses()
                    .that(not(named("FxThread")))
                    .should()
                    .callMethod(Platform.class, "runLater", Runnable.class)
                    .because("who may touch the screen is decided in FxThread alone");

    @ArchTest
    static final ArchRule onePlaceForBackgroundWork =
            noClasses()
                    .that()
                    .resideInAPackage("dev.pileus.desktop..")
                    .and(not(named("Tasks")))
                    .should()
                    .callMethod(Thread.class, "ofVirtual")
                    .orShould()
                    .callMethod(Thread.class, "startVirtualThread", Runnable.class)
                    .orShould()
                    .callConstructor(Thread.class, Runnable.class)
                    .because("work that nobody owns is neither cancelled nor reported");

    @ArchTest
    static final ArchRule timeIsInjected =
            freeze(
                    noClasses()
                            .that()
                            .resideInAPackage("dev.pileus..")
                            .should()
                            .callMethod(Instant.class, "now")
                            .orShould()
                            .callMethod(LocalDateTime.class, "now")
                            .orShould()
                            .callMethod(ZonedDateTime.class, "now")
                            .because("tests turn the clock instead of waiting for it"));

    @ArchTest
    static final ArchRule nothingIsCalledManager =
            noClasses()
                    .that(resideInAPackage("dev.pileus.."))
                    .and()
                    .areNotAssignableTo(TrustManager.class)
                    .and()
                    .areNotAssignableTo(KeyManager.class)
                    .should()
                    .haveSimpleNameEndingWith("Manager")
                    .orShould()
                    .haveSimpleNameEndingWith("Util")
                    .orShould()
                    .haveSimpleNameEndingWith("Utils")
                    .orShould()
                    .haveSimpleNameEndingWith("Helper")
                    .orShould()
                    .haveSimpleNameEndingWith("Impl")
                    .because("such names say nothing about the job");

    @ArchTest
    static final ArchRule nullNeverTravels =
            classes()
                    .that(resideInAPackage("dev.pileus.."))
                    .should(liveInANullMarkedPackage())
                    .because("only then does NullAway guard them");

    static DescribedPredicate<JavaAccess<?>> member(Class<?> owner, String names) {
        return DescribedPredicate.describe(
                owner.getSimpleName() + "." + names,
                access ->
                        access.getTargetOwner().isEquivalentTo(owner)
                                && access.getName().matches(names));
    }

    static DescribedPredicate<JavaClass> named(String names) {
        return DescribedPredicate.describe(
                "are " + names, type -> type.getName().matches(".*[.$](" + names + ")(\\$.*)?"));
    }

    private static ArchCondition<JavaClass> liveInANullMarkedPackage() {
        return new ArchCondition<>("live in a @NullMarked package") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                if (!type.getPackage().isAnnotatedWith(NullMarked.class)) {
                    events.add(
                            SimpleConditionEvent.violated(
                                    type, type.getName() + " is in an unmarked package"));
                }
            }
        };
    }
}
