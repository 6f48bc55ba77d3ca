package dev.pileus.testkit.queue;

import dev.pileus.testkit.queue.Job.JvmKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The jobs that have not started, and the choice of the next one.
final class PendingJobs {
    private record Entry(Job job, Group group, boolean takesHostLock) {}

    private record Group(int rank, JvmKind kind) {}

    private final List<Entry> entries = new ArrayList<>();

    PendingJobs(List<Job> jobs) {
        for (var job : jobs) {
            entries.add(
                    new Entry(
                            job, new Group(job.rank(), job.jvmKind()), job.test().takesHostLock()));
        }
    }

    /// Removes and returns the next job; empty if none can start now.
    ///
    /// Within the lowest rank it prefers the jobs of an idle JVM, whose shared clusters are running
    /// already, and then those of the module with the most work for each of its JVMs. Among them
    /// the longest goes first. Jobs that take the host's lock go before it, since they can only run
    /// one after the other.
    Optional<Job> take(Collection<Job> running, Collection<JvmKind> idle, Duration timeLeft) {
        boolean locked = running.stream().anyMatch(job -> job.test().takesHostLock());
        var workPerJvm = workPerJvm(running);
        var next =
                entries.stream()
                        .filter(entry ->
                                !(locked && entry.takesHostLock())
                                        && entry.job().fitsInto(timeLeft))
                        .max(
                                Comparator.comparingInt((Entry entry) -> -entry.group().rank())
                                        .thenComparing(entry -> idle.contains(entry.group().kind()))
                                        .thenComparing(
                                                entry -> workPerJvm.getOrDefault(entry.group(), 0L))
                                        .thenComparing(Entry::takesHostLock)
                                        .thenComparing(entry -> entry.job().estimate()));
        next.ifPresent(entries::remove);
        return next.map(Entry::job);
    }

    /// Returns the milliseconds that each group would take with one more JVM.
    private Map<Group, Long> workPerJvm(Collection<Job> running) {
        var kinds = running.stream().map(Job::jvmKind).toList();
        var work = new HashMap<Group, Long>();
        entries.forEach(
                entry -> work.merge(entry.group(), entry.job().estimate().toMillis(), Long::sum));
        work.replaceAll(
                (group, millis) -> millis / (Collections.frequency(kinds, group.kind()) + 1));
        return work;
    }

    boolean hasJobFor(JvmKind kind) {
        return entries.stream().anyMatch(entry -> entry.group().kind().equals(kind));
    }

    List<Job> remaining() {
        return entries.stream().map(Entry::job).toList();
    }
}
