package dev.pileus.testkit.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Collects the results of one test class for `.ci/test-report`. `CLASS.tsv` gets a line for each
/// case: passed, failed or skipped; the class; the case; the reason for a skip. `CLASS.txt` exists
/// only after a failure, and has the stack traces.
final class ClassReport implements TestExecutionListener {
    private final Path folder;
    private final String className;
    private final List<String> outcomes = new ArrayList<>();
    private final StringWriter failures = new StringWriter();
    private @Nullable TestPlan plan;

    ClassReport(Path folder, String className) {
        this.folder = folder;
        this.className = className;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, @Nullable String reason) {
        var cases =
                Objects.requireNonNull(plan).getDescendants(test).stream()
                        .filter(ClassReport::isMethod)
                        .toList();
        for (var skipped : cases.isEmpty() ? List.of(test) : cases) {
            add(
                    "skipped",
                    skipped.getLegacyReportingName(),
                    Objects.toString(reason, "no reason given"));
        }
    }

    private static boolean isMethod(TestIdentifier test) {
        return test.getSource().filter(MethodSource.class::isInstance).isPresent();
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        var name = test.getLegacyReportingName();
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    add("passed", name, "");
                }
            }
            case ABORTED ->
                    executionSkipped(
                            test, result.getThrowable().map(Throwable::getMessage).orElse(null));
            case FAILED -> fail(name, result.getThrowable().orElseGet(AssertionError::new));
        }
    }

    synchronized void fail(String name, Throwable cause) {
        add("failed", name, "");
        failures.write("%s.%s <<< FAILURE!%n".formatted(className, name));
        cause.printStackTrace(new PrintWriter(failures));
    }

    private void add(String outcome, String name, String reason) {
        outcomes.add(String.join("\t", outcome, className, oneLine(name), oneLine(reason)));
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    /// Returns whether a case of the class has been reported.
    boolean hasOutcomes() {
        return Files.exists(file(".tsv"));
    }

    /// Returns the written stack traces without the frames of JUnit and the JDK; empty if no case
    /// has failed.
    List<String> readFailures() throws IOException {
        return Files.exists(file(".txt"))
                ? Files.readAllLines(file(".txt")).stream()
                        .filter(line ->
                                !line.matches("\\s+at (org\\.junit|java\\.base|net\\.jqwik).*"))
                        .toList()
                : List.of();
    }

    synchronized void write() throws IOException {
        if (!outcomes.isEmpty()) {
            Files.write(file(".tsv"), outcomes, CREATE, APPEND);
        }
        if (!failures.getBuffer().isEmpty()) {
            // Replaces unpaired surrogates, which writeString would refuse.
            Files.write(file(".txt"), failures.toString().getBytes(UTF_8), CREATE, APPEND);
        }
    }

    Path file(String suffix) {
        return folder.resolve(className + suffix);
    }
}
