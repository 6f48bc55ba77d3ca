package dev.pileus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import dev.pileus.base.DirectoryTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/// Runs one test in a child JVM with a network namespace of its own; see [InIsolatedNetwork]. The
/// two JVMs share a folder, in which the child leaves a file named after each result's status.
final class IsolatedJvm {
    /// The system property that tells the child JVM the network namespace of its parent.
    private static final String PARENT_NETWORK = "pileus.parent.network";

    private static final String PROPERTIES = "properties";
    private static final String ISOLATE = "ip link set lo up; exec setpriv --pdeathsig KILL \"$@\"";

    private IsolatedJvm() {}

    /// Returns whether this JVM is a child JVM that runs a test in its own network namespace.
    static boolean isCurrent() {
        var parent = System.getProperty(PARENT_NETWORK);
        return parent != null && !parent.equals(network());
    }

    /// Runs a test in a child JVM with this JVM's options, class path and system properties, and
    /// copies the child's output to standard output.
    ///
    /// @throws AssertionError with the child's stack trace if the test fails or the child dies
    /// @throws TestAbortedException if an assumption of the test fails
    static void run(String uniqueId) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("pileus-isolated");
        try {
            try (var file = Files.newOutputStream(folder.resolve(PROPERTIES))) {
                System.getProperties().store(file, null);
            }
            var builder = new ProcessBuilder(command(folder, uniqueId)).redirectErrorStream(true);
            builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
            builder.environment().merge("PATH", ProgramPaths.PATH, (own, more) -> own + ":" + more);
            var child = builder.start();
            try {
                var copier =
                        Thread.ofPlatform()
                                .daemon()
                                .start(() ->
                                        child.inputReader(UTF_8)
                                                .lines()
                                                .forEach(System.out::println));
                int exitCode = child.waitFor();
                copier.join();
                report(folder, exitCode);
            } finally {
                child.toHandle().destroyForcibly();
            }
        } finally {
            DirectoryTree.delete(folder);
        }
    }

    private static List<String> command(Path folder, String uniqueId) {
        var words = new ArrayList<>(List.of("unshare", "--net", "sh", "-ec", ISOLATE, "sh"));
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.startsWith("-agentlib:jdwp"))
                .forEach(words::add);
        words.add("-D" + PARENT_NETWORK + "=" + network());
        words.addAll(List.of(IsolatedJvm.class.getName(), folder.toString(), uniqueId));
        return words;
    }

    private static void report(Path folder, int exitCode) throws IOException {
        var failed = folder.resolve(TestExecutionResult.Status.FAILED.name());
        if (Files.exists(failed)) {
            throw new AssertionError("In the isolated network: " + Files.readString(failed));
        }
        var aborted = folder.resolve(TestExecutionResult.Status.ABORTED.name());
        if (Files.exists(aborted)) {
            throw new TestAbortedException(Files.readString(aborted));
        }
        if (exitCode != 0
                || Files.notExists(folder.resolve(TestExecutionResult.Status.SUCCESSFUL.name()))) {
            throw new AssertionError(
                    "The isolated JVM ended with " + exitCode + " before the test had passed");
        }
    }

    /// Runs the test; this is the entry point of the child JVM.
    ///
    /// @param arguments the folder shared with the parent JVM, and the test's unique ID
    static void main(String[] arguments) throws IOException {
        if (!isCurrent()) {
            throw new IllegalStateException("This JVM shares the network of its parent");
        }
        var folder = Path.of(arguments[0]);
        var inherited = new Properties();
        try (var file = Files.newInputStream(folder.resolve(PROPERTIES))) {
            inherited.load(file);
        }
        inherited.forEach(System.getProperties()::putIfAbsent);
        var request =
                LauncherDiscoveryRequestBuilder.request().selectors(selectUniqueId(arguments[1]));
        LauncherFactory.create().execute(request.build(), new ResultWriter(folder));
        System.exit(0);
    }

    private static String network() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot identify the network namespace", e);
        }
    }

    private record ResultWriter(Path folder) implements TestExecutionListener {
        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            var trace = new StringWriter();
            result.getThrowable().ifPresent(cause -> cause.printStackTrace(new PrintWriter(trace)));
            if (test.isTest() || result.getThrowable().isPresent()) {
                System.out.print(trace);
                try {
                    Files.writeString(folder.resolve(result.getStatus().name()), trace.toString());
                } catch (IOException e) {
                    throw new UncheckedIOException("Cannot report the result", e);
                }
            }
        }
    }
}
