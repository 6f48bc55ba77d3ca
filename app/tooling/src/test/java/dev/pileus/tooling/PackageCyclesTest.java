package dev.pileus.tooling;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.regex.Pattern;

/// Keeps the packages of all modules, at every depth, free of dependency cycles.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class PackageCyclesTest {
    /// Counts a package and its `internal` packages as one: released types cannot move, and they
    /// forward to internal code that takes and returns them.
    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().assignedFrom(new Packages("(dev\\.pileus.*?)(\\.internal.*)?"))
                    .should()
                    .beFreeOfCycles()
                    .because("a package can then be read, and moved, by itself");

    @ArchTest
    static final ArchRule internalPackagesHaveNoCycles =
            slices().assignedFrom(new Packages("(dev\\.pileus.*\\.internal.*)"))
                    .should()
                    .beFreeOfCycles()
                    .because("the other rule sees the internals of a package as one");

    /// Slices the packages that match a regular expression by its first group.
    private record Packages(String regex) implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            var name = Pattern.compile(regex).matcher(type.getPackageName());
            return name.matches() ? SliceIdentifier.of(name.group(1)) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "packages " + regex;
        }
    }
}
