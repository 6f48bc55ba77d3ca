package dev.pileus.tooling;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Keeps the model's subjects in one order, and the packages of all modules free of cycles.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class PackageOrderTest {
    private static final String MODEL = "dev.pileus.model";
    private static final Path PAGE = Path.of("../docs/development/architecture.md");
    private static final Pattern SUBJECT_ROW = Pattern.compile("(?m)^\\|[^|]*\\| `([a-z]+)` \\|");

    /// Each subject, with its subfolders, may use only those before it.
    private static final List<String> ORDER =
            List.of(
                    "text",
                    "files",
                    "cluster",
                    "connections",
                    "hosts",
                    "forecast",
                    "change",
                    "resources",
                    "history",
                    "definitions",
                    "networks",
                    "settings",
                    "archives",
                    "instances",
                    "members",
                    "backup",
                    "transfer",
                    "shutdown",
                    "compare",
                    "health",
                    "balance",
                    "rolling",
                    "repair",
                    "join",
                    "fleet",
                    "planfile");

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("dev.pileus.(**)")
                    .should()
                    .beFreeOfCycles()
                    .because("a package can then be read, and moved, by itself");

    @ArchTest
    static final ArchRule noPackageIsCalledInternal =
            noClasses()
                    .should()
                    .resideInAPackage("..internal..")
                    .because("no Java type is API, and a package is named for its subject");

    @ArchTest
    static void everySubjectHasItsPlace(JavaClasses classes) {
        assertThat(classes)
                .filteredOn(PackageOrderTest::isInModel)
                .map(PackageOrderTest::subject)
                .hasSameElementsAs(ORDER);
    }

    @ArchTest
    static void aSubjectUsesOnlyThoseBeforeIt(JavaClasses classes) {
        var upward =
                classes.stream()
                        .filter(PackageOrderTest::isInModel)
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> isInModel(use.getTargetClass()))
                        .filter(use -> place(use.getTargetClass()) > place(use.getOriginClass()));

        assertThat(upward).isEmpty();
    }

    @ArchTest
    static void theArchitecturePageListsTheSubjectsInOrder(JavaClasses unused) throws IOException {
        var rows = SUBJECT_ROW.matcher(Files.readString(PAGE)).results();

        assertThat(rows.map(row -> row.group(1))).containsExactlyElementsOf(ORDER);
    }

    private static boolean isInModel(JavaClass type) {
        return type.getPackageName().startsWith(MODEL);
    }

    private static String subject(JavaClass type) {
        return type.getPackageName().substring(MODEL.length() + 1).split("\\.", 2)[0];
    }

    private static int place(JavaClass type) {
        return ORDER.indexOf(subject(type));
    }
}
