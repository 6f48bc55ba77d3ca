package dev.pileus.testkit.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The jobs that have not started, and the choice of the next one.
final class PendingJobs {
    private final List<Job> jobs;

    PendingJobs(List<Job> jobs) {
        this.jobs = new ArrayList<>(jobs);
    }

    /// Removes and returns the next job; empty if none can start now.
    ///
    /// Within the lowest rank it prefers a module that has an idle JVM, whose shared clusters are
    /// running already, and then the module with the most work for each of its JVMs. Within a
    /// module the longest job goes first. Jobs that take the host's lock go before those, since
    /// they can only run one after the other.
    Optional<Job> take(Collection<Job> running, Collection<String> idleModules, Duration timeLeft) {
        boolean locked = running.stream().anyMatch(job -> job.test().takesHostLock());
        var next =
                jobs.stream()
                        .filter(job -> !(locked && job.test().takesHostLock()))
                        .filter(job ->
                                job.rank() == Job.REQUIRED
                                        || job.estimate().compareTo(timeLeft) < 0)
                        .max(
                                Comparator.comparing(Job::rank, Comparator.reverseOrder())
                                        .thenComparing(job -> idleModules.contains(job.module()))
                                        .thenComparing(job -> workPerJvm(job, running))
                                        .thenComparing(job -> job.test().takesHostLock())
                                        .thenComparing(Job::estimate));
        next.ifPresent(jobs::remove);
        return next;
    }

    private Duration workPerJvm(Job next, Collection<Job> running) {
        long jvms = running.stream().filter(job -> job.module().equals(next.module())).count() + 1;
        return jobs.stream()
                .filter(job -> job.rank() == next.rank() && job.module().equals(next.module()))
                .map(Job::estimate)
                .reduce(Duration.ZERO, Duration::plus)
                .dividedBy(jvms);
    }

    boolean hasJobOf(String module) {
        return jobs.stream().anyMatch(job -> job.module().equals(module));
    }

    List<Job> remaining() {
        return List.copyOf(jobs);
    }
}
