package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.command.InProcessCommand.Result;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs pairs of jobs from two consoles, a random moment apart. `PILEUS_PAIR_SEED` sets the seed.
@RealContainers
class TwoConsolesIT {
    private static final long SEED =
            Long.parseLong(System.getenv().getOrDefault("PILEUS_PAIR_SEED", "1"));
    private static final int LONGEST_OFFSET_MILLIS = 400;
    private static final String BACKUP = "backup";
    private static final String BALANCE = "balance --max-moves=1";

    /// How often a pair is run while both its jobs are refused, which a stalled console can cause.
    private static final int ATTEMPTS = 3;

    /// Two jobs, and one that has been done before either is planned; that may be empty.
    private record Pair(List<String> jobs, String before) {
        static Pair of(String first, String second) {
            return new Pair(List.of(first, second), "");
        }

        Pair after(String job) {
            return new Pair(jobs, job);
        }
    }

    /// `web-1` runs on `m1`, its replica `web-2` on `m2`, and `app` on `m3`. The pairs that change
    /// the membership come last, since nothing takes them back.
    private static final List<Pair> PAIRS =
            List.of(
                    Pair.of("evacuate m2", "maintain m1"),
                    Pair.of("evacuate m1", "evacuate m2"),
                    Pair.of("evacuate m1", "evacuate m1"),
                    Pair.of("restore m1", "evacuate m2").after("evacuate m1"),
                    Pair.of("evacuate m1", BACKUP),
                    Pair.of(BACKUP, "evacuate m1"),
                    Pair.of("evacuate m1", "move web-2 --to m3"),
                    Pair.of("move web-1 --to m4", "move web-2 --to m3"),
                    Pair.of("move app --to m4", "evacuate m4"),
                    Pair.of(BALANCE, "evacuate m1").after("move web-2 --to m1"),
                    Pair.of("evacuate m3", "remove m4"),
                    Pair.of("join m5", "remove m3"));

    /// The second job begins and ends after the first was planned, and leaves no record to meet.
    private record Overtaking(Pair pair, String refusal) {}

    private static final List<Overtaking> OVERTAKINGS =
            List.of(
                    new Overtaking(
                            Pair.of("move app --to m4", "evacuate m4"), "m4 has been evacuated"),
                    new Overtaking(
                            Pair.of("evacuate m4", "move app --to m4"), "app has been moved to m4"),
                    new Overtaking(Pair.of("remove m4", "evacuate m3"), "app has been moved to m4"),
                    new Overtaking(
                            Pair.of("evacuate m1", "evacuate m2"), "web-2 has been moved to m4"),
                    new Overtaking(
                            Pair.of("move web-1 --to m4", "move web-2 --to m4"),
                            "web-2 has been moved to m4"),
                    new Overtaking(
                            Pair.of("restore m1", "restore m1").after("evacuate m1"),
                            "m1 has been restored"));

    @TempDir private Path directory;
    private Path traces = Path.of("");
    private int files;

    @Test
    @RealIncus
    void onIncus() throws IOException {
        race(IncusCluster::start);
    }

    @Test
    @RealPileus
    void onPileus() throws IOException {
        race(PileusCluster::start);
    }

    private void race(Function<ClusterOptions, RealCluster> start) throws IOException {
        var random = new SplittableRandom(SEED);
        try (var cluster = start.apply(ClusterOptions.size(4));
                var watcher = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            cluster.launch("web-1", "m1", "-c", "user.pileus.apart=web");
            cluster.launch("web-2", "m2", "-c", "user.pileus.apart=web");
            cluster.launch("app", "m3");
            for (var overtaken : OVERTAKINGS) {
                reset(cluster, watcher, overtaken.pair());
                overtake(cluster, watcher, overtaken.pair().jobs(), overtaken.refusal());
            }
            for (var pair : PAIRS) {
                reset(cluster, watcher, pair);
                List<Result> results;
                Duration offset;
                int attempt = 0;
                do {
                    offset = Duration.ofMillis(random.nextInt(LONGEST_OFFSET_MILLIS));
                    results = race(cluster, watcher, pair.jobs(), offset);
                } while (++attempt < ATTEMPTS && areRefused(results));
                var story = pair + " after " + offset + ": " + results;
                assertPromisesKept(story, pair.jobs(), results, watcher);
            }
        }
    }

    private void overtake(
            RealCluster cluster, ServerClient watcher, List<String> jobs, String refusal) {
        var first = prepare(cluster, "m2", jobs.getFirst(), true);
        succeed(cluster, jobs.getLast());
        var before = places(watcher);

        var result = first.get();

        assertThat(result.status()).as(result.toString()).isEqualTo(ApplyCommand.REFUSED);
        assertThat(result.out()).contains(refusal);
        assertThat(places(watcher)).as("%s", jobs).isEqualTo(before);
    }

    /// Returns where each instance runs, and since when.
    private static List<String> places(ServerClient watcher) {
        return watcher.instances().list().stream()
                .map(one -> one.name() + " " + one.location() + " " + one.lastUsedAt())
                .sorted()
                .toList();
    }

    private List<Result> race(
            RealCluster cluster, ServerClient watcher, List<String> jobs, Duration offset) {
        var first = prepare(cluster, "m1", jobs.getFirst());
        var second = prepare(cluster, "m2", jobs.getLast());
        var runs = List.of(begin(first, Duration.ZERO), begin(second, offset));
        Retry.every(Duration.ofMillis(100))
                .until(() -> {
                    assertThat(replicas(watcher)).as("%s", jobs).anyMatch(Instance::isUp);
                    return runs.stream().allMatch(CompletableFuture::isDone);
                });
        return runs.stream().map(CompletableFuture::join).toList();
    }

    private static boolean areRefused(List<Result> results) {
        return results.stream().allMatch(result -> result.status() == ApplyCommand.REFUSED);
    }

    private void assertPromisesKept(
            String story, List<String> jobs, List<Result> results, ServerClient watcher) {
        assertThat(results)
                .as(story)
                .map(Result::status)
                .contains(0)
                .isSubsetOf(0, ApplyCommand.OUTDATED, ApplyCommand.REFUSED);
        for (var job : jobs) {
            boolean succeeded =
                    results.get(jobs.indexOf(job)).status() == 0
                            || results.get(jobs.lastIndexOf(job)).status() == 0;
            if (job.equals(BACKUP)) {
                assertThat(succeeded).as(story).isTrue();
            } else if (!job.equals(BALANCE)) {
                assertThat(isDone(job, watcher)).as("%s in %s", job, story).isEqualTo(succeeded);
            }
        }
        assertThat(watcher.instances().list()).as(story).hasSize(3).allMatch(Instance::isRunning);
        assertThat(replicas(watcher)).as(story).map(Instance::location).doesNotHaveDuplicates();
        assertThat(watcher.profiles().list("default")).as(story).hasSize(1);
    }

    /// Returns whether the cluster shows a job's result. That of Balance is that the replicas are
    /// apart, which every pair must leave so.
    private boolean isDone(String job, ServerClient watcher) {
        var words = List.of(job.split(" ", -1));
        var name = words.get(1);
        var status =
                watcher.members().list().stream()
                        .filter(member -> member.serverName().equals(name))
                        .map(ClusterMember::condition)
                        .findFirst();
        return switch (words.getFirst()) {
            case "evacuate" -> status.equals(Optional.of(MemberStatus.EVACUATED));
            case "restore" -> status.equals(Optional.of(MemberStatus.ONLINE));
            case "move" -> location(name, watcher).equals(words.getLast());
            case "join" -> status.isPresent();
            case "remove" -> status.isEmpty();
            case "maintain" -> Files.exists(traces.resolve(name));
            default -> throw new IllegalArgumentException(job);
        };
    }

    private static String location(String instance, ServerClient watcher) {
        return watcher.instances().get("default", instance).value().location();
    }

    private static List<Instance> replicas(ServerClient watcher) {
        return watcher.instances().list().stream()
                .filter(instance -> instance.name().startsWith("web-"))
                .toList();
    }

    private Supplier<Result> prepare(RealCluster cluster, String member, String job) {
        return prepare(cluster, member, job, job.startsWith("join"));
    }

    /// Saves a job's plan, and returns what runs it from the console of a member.
    ///
    /// @param held whether the job reads the cluster now, and not when it is run
    private Supplier<Result> prepare(RealCluster cluster, String member, String job, boolean held) {
        var console = InProcessCommand.in(directory.resolve(member));
        var connect = "--connect=unix:" + cluster.socket(member);
        var file = directory.resolve("file-" + ++files).toString();
        if (job.equals(BACKUP)) {
            return () -> console.run("backup", "run", connect, "--to", file);
        }
        var words = new ArrayList<>(List.of(("plan " + job).split(" ", -1)));
        if (job.startsWith("maintain")) {
            return heldAtPlan(console, rollingRun(cluster, connect, words.getLast()));
        }
        if (job.startsWith("join")) {
            var name = words.getLast();
            if (cluster.members().stream().noneMatch(known -> known.name().equals(name))) {
                cluster.startNewcomer(name);
            }
            words.add("--server=unix:" + cluster.socket(name));
        }
        words.addAll(List.of(connect, "-o", file));
        var planned = console.run(words.toArray(String[]::new));
        assertThat(planned.status()).as(planned.toString()).isZero();
        String[] apply = {"apply", file, "--yes", "--acknowledge"};
        return held ? heldAtPlan(console, apply) : () -> console.run(apply);
    }

    /// Returns the words of a rolling run of one member, whose command leaves a file in [#traces].
    private String[] rollingRun(RealCluster cluster, String connect, String member) {
        return new String[] {
            "maintain",
            "run",
            member,
            connect,
            "--yes",
            "--acknowledge",
            "--settle=0",
            "--local",
            "--state-dir=" + cluster.root() + "/{member}",
            "--backup-command=",
            "--command=touch " + traces + "/{member}"
        };
    }

    /// Holds a command once it prints its plan, and returns what lets it go on. The checks of a
    /// join or a rolling run take so long that the other job would always come first.
    private static Supplier<Result> heldAtPlan(InProcessCommand console, String... words) {
        var planned = new CompletableFuture<Boolean>();
        var released = new CompletableFuture<Boolean>();
        Runnable hold =
                () -> {
                    planned.complete(true);
                    released.join();
                };
        var run = begin(() -> console.runPausingAt("\n", hold, words), Duration.ZERO);
        CompletableFuture.anyOf(planned, run).join();
        return () -> {
            released.complete(true);
            return run.join();
        };
    }

    private static CompletableFuture<Result> begin(Supplier<Result> job, Duration offset) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Retry.pause(offset);
                    return job.get();
                },
                Thread::startVirtualThread);
    }

    private void reset(RealCluster cluster, ServerClient watcher, Pair pair) throws IOException {
        traces = Files.createTempDirectory(directory, "traces");
        if (!pair.before().isEmpty() && isDone(pair.before(), watcher)) {
            return; // the previous pair has left the cluster so
        }
        watcher.members().list().stream()
                .filter(member -> member.condition().inMaintenance())
                .forEach(member -> succeed(cluster, "restore " + member.serverName()));
        Stream.of("web-1 m1", "web-2 m2", "app m3")
                .map(place -> place.split(" ", -1))
                .filter(place -> !location(place[0], watcher).equals(place[1]))
                .forEach(place -> succeed(cluster, "move " + place[0] + " --to " + place[1]));
        if (!pair.before().isEmpty()) {
            succeed(cluster, pair.before());
        }
    }

    private void succeed(RealCluster cluster, String job) {
        var result = prepare(cluster, "m1", job).get();
        assertThat(result.status()).as(result.toString()).isZero();
    }
}
