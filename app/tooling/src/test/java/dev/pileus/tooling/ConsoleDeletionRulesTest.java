package dev.pileus.tooling;

import static dev.pileus.tooling.HouseRulesTest.member;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Keeps the console's deletions inside the classes whose evidence the development docs record.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class ConsoleDeletionRulesTest {
    private static final Path PAGE = Path.of("../docs/development/deletions-console.md");

    private static final DescribedPredicate<JavaAccess<?>> DELETES_FILES =
            member(Files.class, "delete.*")
                    .or(member(File.class, "delete.*"))
                    .or(member(StandardCopyOption.class, "REPLACE_EXISTING"))
                    .or(member(DirectoryTree.class, "delete.*"))
                    .or(member(DurableFiles.class, "rename|publish"));

    /// Matches `CLASS.METHOD` of the calls that delete or overwrite on a server or in a backup
    /// store.
    private static final Pattern DELETES_DATA =
            Pattern.compile(
                    String.join(
                            "|",
                            "\\w+(Calls|Kind)\\.(delete.*|remove|rebuild)",
                            "VolumeCalls\\.restore",
                            "FileCalls\\.upload",
                            "SftpClient\\.(remove|rename)",
                            "FileOverwrite\\.run",
                            "(BackupStore|BackupFolder|ResticStore|Restic)\\.(remove|sweep|forget)",
                            "BackupDeletion\\.(retire|sweep)",
                            "(Retention|FileTransfer)\\.delete"));

    @ArchTest
    static void onlyReviewedClassesDelete(JavaClasses classes) throws IOException {
        var deleting =
                classes.stream()
                        .filter(type ->
                                type.getName()
                                        .matches("dev\\.pileus\\.(model|desktop|command)\\..*"))
                        .filter(ConsoleDeletionRulesTest::deletes)
                        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                        .collect(Collectors.toCollection(TreeSet::new));

        assertThat(deleting).contains("BackupDeletion", "InstanceDeletion");
        reviewed().forEach(deleting::remove);
        assertThat(deleting).as("classes that delete without a row in %s", PAGE).isEmpty();
    }

    @ArchTest
    static void eachReviewedClassExists(JavaClasses classes) throws IOException {
        var names = classes.stream().map(JavaClass::getSimpleName).collect(Collectors.toSet());

        assertThat(reviewed()).allMatch(names::contains);
    }

    private static boolean deletes(JavaClass type) {
        return type.getAccessesFromSelf().stream()
                .anyMatch(access ->
                        DELETES_FILES.test(access)
                                || DELETES_DATA
                                        .matcher(
                                                access.getTargetOwner().getSimpleName()
                                                        + "."
                                                        + access.getName())
                                        .matches());
    }

    /// Returns the classes in the first column of the page's tables.
    private static List<String> reviewed() throws IOException {
        return Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(
                        line -> Pattern.compile("\\w+").matcher(line.split("\\|", -1)[1]).results())
                .map(MatchResult::group)
                .toList();
    }
}
