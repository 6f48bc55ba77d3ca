package dev.pileus.testkit.queue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Makes the jobs of each kind of run. The long tests are exactly those that the default run leaves
/// out.
record TestSelection(Path root, List<TestClass> classes, ClassTimes times) {
    private static final String ALL_TAGS = "any() | none()";
    private static final Pattern DEFAULT_TAGS = Pattern.compile("<default\\.tests>(.*)</");

    /// The recorded time of the jobs that share a rank, and that the queue may therefore reorder.
    private static final Duration TIME_PER_RANK = Duration.ofMinutes(10);

    /// Returns the default run. The table has no times for it, and most of its time goes into the
    /// few classes that start clusters.
    List<Job> defaultRun() {
        var jobs = new ArrayList<Job>();
        for (var test : classes) {
            var estimate = Duration.ofMillis(test.source().contains("@DefaultRun") ? 30_000 : 300);
            jobs.add(new Job(test, defaultTags(test), "", estimate, Job.REQUIRED));
        }
        return jobs;
    }

    List<Job> longTests() {
        return classes.stream()
                .filter(test -> test.isIntegrationTest() || test.hasSlowCases())
                .map(test -> job(test, longTags(test), ""))
                .toList();
    }

    List<Job> allTests() {
        return classes.stream().map(test -> job(test, ALL_TAGS, "")).toList();
    }

    List<TestClass> integrationTests() {
        return classes.stream().filter(TestClass::isIntegrationTest).toList();
    }

    /// Returns the slow cases of the long tests, which every CI run includes.
    List<Job> slowTests() {
        return classes.stream()
                .filter(TestClass::hasSlowCases)
                .map(test -> job(test, longTags(test) + " & slow", ""))
                .toList();
    }

    /// Returns one of `count` shares of the other long tests, which take about the same time.
    ///
    /// @param number from 1
    List<Job> share(int number, int count) {
        var totals = new ArrayList<>(Collections.nCopies(count, Duration.ZERO));
        var share = new ArrayList<Job>();
        for (var job :
                otherTests().sorted(Comparator.comparing(Job::estimate).reversed()).toList()) {
            int shortest = totals.indexOf(Collections.min(totals));
            totals.set(shortest, totals.get(shortest).plus(job.estimate()).plusMillis(1));
            if (shortest == number - 1) {
                share.add(job);
            }
        }
        return share;
    }

    /// Returns the slow tests as required jobs, and the other long tests as optional ones, in the
    /// given order.
    List<Job> ranked(Comparator<TestClass> order) {
        var jobs = new ArrayList<>(slowTests());
        var total = Duration.ZERO;
        for (var job : otherTests().sorted(Comparator.comparing(Job::test, order)).toList()) {
            jobs.add(job.withRank(Job.OPTIONAL + (int) total.dividedBy(TIME_PER_RANK)));
            total = total.plus(job.estimate());
        }
        return jobs;
    }

    /// Returns the job for a source file, which `$NESTED` or `#METHOD` may follow.
    Job named(String name) {
        var test =
                classes.stream()
                        .filter(candidate -> name.startsWith(candidate.file()))
                        .findFirst()
                        .orElseThrow();
        return job(test, ALL_TAGS, name.substring(test.file().length()));
    }

    private Stream<Job> otherTests() {
        return classes.stream()
                .filter(test -> test.isIntegrationTest() && !test.isSlow())
                .map(test -> job(test, longTags(test) + " & !slow", ""));
    }

    private String longTags(TestClass test) {
        return "!(%s)".formatted(defaultTags(test));
    }

    private Job job(TestClass test, String tags, String cases) {
        return new Job(test, tags, cases, times.wallTime(test), Job.REQUIRED);
    }

    /// Returns, for an integration test, the property `default.tests` of its module's POM or else
    /// of the project's.
    private String defaultTags(TestClass test) {
        if (!test.isIntegrationTest()) {
            return "!slow";
        }
        try {
            var poms =
                    Files.readString(root.resolve(test.module()).resolve("pom.xml"))
                            + Files.readString(root.resolve("pom.xml"));
            return DEFAULT_TAGS.matcher(poms).results().findFirst().orElseThrow().group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
