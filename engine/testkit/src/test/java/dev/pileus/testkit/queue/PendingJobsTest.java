package dev.pileus.testkit.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingJobsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final Job brief = job("app/cli", "", 10);
    private final Job lengthy = job("app/cli", "", 100);
    private final Job elsewhere = job("engine/server", "", 70);

    @Test
    void startsTheLongestJobOfTheModuleWithTheMostWorkForEachJvm() {
        var pending = new PendingJobs(List.of(brief, elsewhere, lengthy));

        assertThat(pending.take(List.of(), List.of(), HOUR)).contains(lengthy);
        assertThat(pending.take(List.of(lengthy), List.of(), HOUR)).contains(elsewhere);
    }

    @Test
    void prefersTheModuleOfAnIdleJvmOnlyWithinARank() {
        var later = job("app/model", "", 500).withRank(Job.OPTIONAL);
        var pending = new PendingJobs(List.of(brief, elsewhere, later));

        assertThat(pending.take(List.of(), List.of(brief.jvmKind(), later.jvmKind()), HOUR))
                .contains(brief);
        assertThat(pending.take(List.of(), List.of(later.jvmKind()), HOUR)).contains(elsewhere);
    }

    @Test
    void runsOneJobWithTheHostsLockAtATime() {
        var ceph = job("app/cli", "@RealCeph", 5);
        var btrfs = job("app/cli", "@RealBtrfs", 1);
        var pending = new PendingJobs(List.of(btrfs, ceph, lengthy));

        assertThat(pending.take(List.of(), List.of(), HOUR)).contains(ceph);
        assertThat(pending.take(List.of(ceph), List.of(), HOUR)).contains(lengthy);
        assertThat(pending.take(List.of(ceph), List.of(), HOUR)).isEmpty();
        assertThat(pending.take(List.of(), List.of(), HOUR)).contains(btrfs);
    }

    @Test
    void leavesOutOnlyOptionalJobsThatWouldEndTooLate() {
        var tooLong = lengthy.withRank(Job.OPTIONAL);
        var fitting = brief.withRank(Job.OPTIONAL + 1);
        var pending = new PendingJobs(List.of(tooLong, fitting, elsewhere));
        var left = Duration.ofSeconds(30);

        assertThat(pending.take(List.of(), List.of(), left)).contains(elsewhere);
        assertThat(pending.take(List.of(), List.of(), left)).contains(fitting);
        assertThat(pending.take(List.of(), List.of(), left)).isEmpty();
        assertThat(pending.remaining()).containsExactly(tooLong);
    }

    private static Job job(String module, String source, int seconds) {
        var test =
                new TestClass(
                        "%s/src/test/java/a/Takes%dIT.java".formatted(module, seconds), source);
        return new Job(test, "", "", Duration.ofSeconds(seconds), Job.REQUIRED);
    }
}
