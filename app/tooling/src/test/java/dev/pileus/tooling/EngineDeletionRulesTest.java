package dev.pileus.tooling;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.pileus.tooling.HouseRulesTest.named;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Keeps the engine's deletions inside the classes that `deletions-engine.md` gives the evidence
/// for.
class EngineDeletionRulesTest {
    private static final Path ENGINE = Path.of("../../engine");
    private static final Path PAGE = Path.of("../docs/development/deletions-engine.md");
    private static final List<String> MODULES =
            List.of("domain", "runtime", "server", "database", "cli", "cloud");

    /// The methods that delete or overwrite, by the simple name of their class or of a supertype.
    private static final Map<String, String> DELETING =
            Map.ofEntries(
                    entry("Files", "delete.*"),
                    entry("File", "delete.*"),
                    entry("SecureDirectoryStream", "delete.*"),
                    entry("StandardCopyOption", "REPLACE_EXISTING"),
                    entry("FileUtils", "delete.*"),
                    entry("DirectoryTree", "delete.*"),
                    entry("DirFolders", "delete|empty|make|moveIfThere|finishDeletions.*"),
                    entry("FileTree", "remove.*"),
                    entry("PathHandle", "remove"),
                    entry("RootDirectory", "remove.*"),
                    entry("BtrfsDirectory", "deleteSubvolume"),
                    entry("Libc", "UNLINKAT"),
                    entry("Subvolumes", "delete"),
                    entry("Catalog", "delete.*|commit"),
                    entry("RbdImages", "remove.*|rollBack"),
                    entry("Trash", "delete|empty"),
                    entry("StateFiles", "delete.*"),
                    entry("CephFiles", "delete"),
                    entry("LoopFile", "delete"),
                    entry("PoolDevice", "requireEmpty|release"),
                    entry("PoolDriver", "delete|leave"),
                    entry(
                            "VolumeDriver",
                            "create|clone|copy|rename.*|replace|delete.*|snapshot|receive"),
                    entry("PoolVolume", "delete.*|discard|replaceWith|snapshot|receive|copyFrom"),
                    entry("VolumeDifferences", "receive.*"),
                    entry("VolumeMoves", "remove|commitRestore"),
                    entry("SnapshotFiles", "delete|recover"),
                    entry("UnknownData", "clearOrphan|discardKnown"),
                    entry("InstanceRemoval", "remove.*|undo|claim"),
                    entry("ImageFiles", "delete"),
                    entry("Archives", "delete"),
                    entry("DatabaseFolder", "deleteReplica"),
                    entry("DatabaseFolders", "deleteCurrent|bringBack|forgetOld"),
                    entry("InstanceCalls", "delete.*"),
                    entry("VolumeCalls", "delete.*"),
                    entry("StoragePoolCalls", "delete"));

    /// Matches the literals that name a deleting program, subcommand or system call.
    private static final Pattern COMMAND =
            Pattern.compile(
                    "\"(rm|rmdir|destroy|rollback|purge|lvremove|lvreduce|vgremove|pvremove|wipefs|blkdiscard|mkfs\\.\\w+|unlink(at)?)\"");

    @Test
    void onlyReviewedClassesCallDeletingMethods() throws IOException {
        var classes =
                new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages(
                                MODULES.stream().map(module -> "dev.pileus." + module).toList());

        noClasses()
                .that(not(named(String.join("|", reviewed()))).as("are not reviewed"))
                .should()
                .accessTargetWhere(describe("it deletes", EngineDeletionRulesTest::deletes))
                .because("each deletion needs evidence, and a row in " + PAGE.getFileName())
                .check(classes);
    }

    /// Reads the sources, since ArchUnit does not see literals.
    @Test
    void onlyReviewedClassesRunDeletingCommands() throws IOException {
        var running = new TreeSet<String>();
        for (var source : sources()) {
            if (COMMAND.matcher(Files.readString(source)).find()) {
                running.add(className(source));
            }
        }

        assertThat(running).contains("DirFolders").isSubsetOf(reviewed());
    }

    @Test
    void thePageNamesOnlyClassesThatExist() throws IOException {
        assertThat(reviewed())
                .isSubsetOf(sources().stream().map(EngineDeletionRulesTest::className).toList());
    }

    private static boolean deletes(JavaAccess<?> access) {
        return access.getTargetOwner().getAllClassesSelfIsAssignableTo().stream()
                .anyMatch(type ->
                        access.getName().matches(DELETING.getOrDefault(type.getSimpleName(), "")));
    }

    /// Returns the classes in the first column of the page's tables.
    private static List<String> reviewed() throws IOException {
        var name = Pattern.compile("`([A-Z]\\w+)`");
        return Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| "))
                .map(row -> row.substring(0, row.indexOf('|', 1)))
                .flatMap(cell -> name.matcher(cell).results())
                .map(match -> match.group(1))
                .toList();
    }

    private static List<Path> sources() throws IOException {
        var sources = new ArrayList<Path>();
        for (var module : MODULES) {
            try (var files = Files.walk(ENGINE.resolve(module).resolve("src/main/java"))) {
                files.filter(Files::isRegularFile).forEach(sources::add);
            }
        }
        return sources;
    }

    private static String className(Path source) {
        return String.valueOf(source.getFileName()).replace(".java", "");
    }
}
