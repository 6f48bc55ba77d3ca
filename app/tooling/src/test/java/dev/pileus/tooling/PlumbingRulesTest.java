package dev.pileus.tooling;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.pileus.tooling.HouseRulesTest.member;
import static dev.pileus.tooling.HouseRulesTest.named;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.pileus.client.FileCalls;
import java.io.FileDescriptor;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javafx.stage.FileChooser;

/// Keeps each job of `engine/base` in its one class.
@AnalyzeClasses(packages = "dev.pileus", importOptions = ImportOption.DoNotIncludeTests.class)
class PlumbingRulesTest {
    /// The classes that must use the plumbing of `engine/base`.
    private static final DescribedPredicate<JavaClass> ABOVE_BASE =
            JavaClass.Predicates.resideOutsideOfPackages(
                    "dev.pileus.base..", "dev.pileus.testkit..");

    /// The exceptions pace their work, and end it with an `InterruptedException`.
    @ArchTest
    static final ArchRule nothingSleeps =
            noClasses()
                    .that(ABOVE_BASE)
                    .and(not(named("Repeater|InstanceSupervisor|HostProcess")))
                    .should()
                    .accessTargetWhere(
                            member(Thread.class, "sleep")
                                    .or(member(TimeUnit.class, "sleep"))
                                    .or(member(LockSupport.class, "parkNanos|parkUntil")))
                    .because("events are awaited, and Retry polls where there are none");

    /// The exceptions change a device or an open file in place.
    @ArchTest
    static final ArchRule oneDurableWrite =
            noClasses()
                    .that(ABOVE_BASE)
                    .and(not(named("OsdDisk|DiskClaims|TornTail|SftpSession|GuestChannel")))
                    .should()
                    .accessTargetWhere(
                            member(FileChannel.class, "force")
                                    .or(member(AsynchronousFileChannel.class, "force"))
                                    .or(member(FileDescriptor.class, "sync"))
                                    .or(member(StandardCopyOption.class, "ATOMIC_MOVE")))
                    .because(
                            "DurableFiles knows what to sync, in which order, and on which systems");

    /// The exceptions stream to a running process, give it the terminal, or leave it running.
    @ArchTest
    static final ArchRule oneRunnerOfPrograms =
            noClasses()
                    .that(ABOVE_BASE)
                    .and(
                            not(
                                    named(
                                            "HostPipe|LockedMount|EditCommand|MemberProcess|SshChannel|SshMaster|Watchdog|ResticProcess")))
                    .should()
                    .accessTargetWhere(
                            member(ProcessBuilder.class, "start.*")
                                    .or(member(Runtime.class, "exec")))
                    .because(
                            "Subprocess drains both pipes, reports a cut output and leaks no process");

    @ArchTest
    static final ArchRule suggestedFileNamesAreLegal =
            noClasses()
                    .that(not(named("FileDialogs")))
                    .should()
                    .accessTargetWhere(
                            member(FileChooser.class, "setInitialFileName|initialFileNameProperty"))
                    .because("a name from a server may be a path or a device on Windows");

    /// The exceptions download to a name that they have from `LocalFolder` or the JDK.
    @ArchTest
    static final ArchRule oneDownloadOfFiles =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "dev.pileus.model..", "dev.pileus.desktop..", "dev.pileus.command..")
                    .and(not(named("FileDownload|TextFile")))
                    .should()
                    .accessTargetWhere(member(FileCalls.class, "download"))
                    .because("two names in an instance may be one file on this computer");

    @ArchTest
    static final ArchRule variablesAreFoundOnWindows =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "dev.pileus.model..",
                            "dev.pileus.desktop..",
                            "dev.pileus.command..",
                            "dev.pileus.client..",
                            "dev.pileus.trust..")
                    .should()
                    .callMethod(System.class, "getenv")
                    .because("ProcessVariables ignores case where the platform does");

    /// The exceptions read a download that was limited, and files of the kernel.
    @ArchTest
    static final ArchRule filesAreReadWithALimit =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "dev.pileus.model..",
                            "dev.pileus.desktop..",
                            "dev.pileus.command..",
                            "dev.pileus.client..",
                            "dev.pileus.trust..")
                    .and(not(named("TextFile|DirectoryMounts")))
                    .should()
                    .accessTargetWhere(
                            member(
                                    Files.class,
                                    "readAllBytes|readString|readAllLines|lines|newBufferedReader"))
                    .because("LimitedInput refuses a file that would fill the memory");
}
