package dev.pileus.cli.sandbox;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.base.Retry;
import dev.pileus.base.ThisSystem;
import dev.pileus.cli.base.CommandException;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Creates demo instances, so that the console's cluster map is not empty. Keeps existing ones.
final class SandboxInstances {
    private static final String PROJECT = "default";
    private static final String POOL = "default";
    private static final String IMAGE = "demo";
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final List<String> KINDS = List.of("web", "db", "cache", "queue", "build");

    private final ServerClient cluster;
    private final Consumer<String> progress;

    SandboxInstances(ServerClient cluster, Consumer<String> progress) {
        this.cluster = cluster;
        this.progress = progress;
    }

    /// Returns the names of `count` demo instances: `web-1`, `db-1`, …, `web-2`, …
    static List<String> names(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> KINDS.get(i % KINDS.size()) + "-" + (i / KINDS.size() + 1))
                .toList();
    }

    /// Creates the storage pool and the demo image in advance. Does nothing without root or
    /// busybox; [#ensure] reports that later.
    void prepare(int count) {
        if (count > 0 && isRoot() && DemoImage.isAvailable()) {
            requirePool();
            requireImage();
        }
    }

    private static boolean isRoot() {
        return ThisSystem.isLinux() && "root".equals(System.getProperty("user.name"));
    }

    /// Creates the missing demo instances and starts the stopped ones.
    ///
    /// @throws CommandException if containers cannot run on this host, with the reason
    void ensure(int count) {
        if (count == 0) {
            return;
        }
        if (!isRoot()) {
            throw new CommandException(
                    ThisSystem.isLinux() ? "only root can start them" : "containers need Linux");
        }
        try {
            requirePool();
            requireImage();
            var there = settled();
            var stopped =
                    names(count).stream()
                            .filter(name -> find(there, name).filter(Instance::isRunning).isEmpty())
                            .toList();
            if (stopped.isEmpty()) {
                return;
            }
            progress.accept("Starting " + String.join(", ", stopped) + " ...");
            var members = cluster.members().list().stream().map(ClusterMember::serverName).toList();
            Consumer<String> start =
                    name ->
                            ensure(
                                    name,
                                    find(there, name).isPresent(),
                                    members.get(names(count).indexOf(name) % members.size()));
            // Starts one instance before the rest: if it cannot run, none of them can.
            start.accept(stopped.getFirst());
            inParallel(stopped.subList(1, stopped.size()), start);
        } catch (ClientException e) {
            throw new CommandException("no instances: " + e.getMessage(), e);
        }
    }

    /// Returns the instances once the members have restarted those that were running at the last
    /// shutdown, or after the timeout.
    private List<Instance> settled() {
        return Retry.every(POLL_INTERVAL)
                .within(TIMEOUT)
                .poll(cluster.instances()::list, all -> !any(all, SandboxInstances::isToComeBack));
    }

    private static boolean isToComeBack(Instance instance) {
        return !instance.isRunning() && instance.volatileKey(Instance.LAST_POWER).equals("RUNNING");
    }

    /// Starts a demo instance, and creates it first if it is missing. A new instance that fails to
    /// start is deleted.
    ///
    /// @param member the target member if the instance has to be created
    private void ensure(String name, boolean exists, String member) {
        if (!exists) {
            finish(cluster.instances().create(PROJECT, wanted(name), member), name);
        }
        try {
            finish(cluster.instances().change(PROJECT, name, start()), name);
        } catch (CommandException unable) {
            if (!exists) {
                finish(cluster.instances().delete(PROJECT, name), name);
            }
            throw unable;
        }
    }

    /// Runs the work for all elements in parallel, waits for all of them, and rethrows the failure
    /// of the first that failed.
    static <T> void inParallel(List<T> things, Consumer<T> work) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var begun =
                    things.stream().map(thing -> threads.submit(() -> work.accept(thing))).toList();
            for (var each : begun) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known
                    ? known
                    : new CommandException("unforeseen: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("interrupted while others were busy", e);
        }
    }

    private static Optional<Instance> find(List<Instance> there, String name) {
        return there.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /// Creates the default pool and root disk, unless the cluster already has a storage pool.
    private void requirePool() {
        if (!cluster.storagePools().list().isEmpty()) {
            return;
        }
        var pool = new NewStoragePool(POOL, "dir", "", Map.of());
        for (var member : cluster.members().list()) {
            cluster.storagePools().define(member.serverName(), pool);
        }
        cluster.storagePools().create(pool);
        var root = Map.of("type", "disk", "path", "/", "pool", POOL);
        cluster.profiles()
                .change(PROJECT, "default", new ProfileUpdate("", Map.of(), Map.of("root", root)));
    }

    private void requireImage() {
        if (any(cluster.images().aliases(), alias -> alias.name().equals(IMAGE))) {
            return;
        }
        var architecture = cluster.server().get().environment().architectures().getFirst();
        try {
            var tarball = Files.createTempFile("pileus-demo", ".tar");
            try {
                DemoImage.ofThisComputer(architecture).write(tarball);
                var fingerprint =
                        finish(cluster.images().upload(tarball), "image").text("fingerprint");
                cluster.images().name(new ImageAlias(IMAGE, "", fingerprint, "container"));
            } finally {
                Files.delete(tarball);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot make an image", e);
        }
    }

    private static <T> boolean any(List<T> list, Predicate<T> wanted) {
        return list.stream().anyMatch(wanted);
    }

    private Operation finish(Accepted accepted, String what) {
        if (!(accepted instanceof Accepted.Running(Operation begun))) {
            throw new CommandException(what + ": the server did not say what it does");
        }
        return switch (cluster.operations().await(begun, TIMEOUT)) {
            case OperationOutcome.Succeeded(var done) -> done;
            case OperationOutcome.Failed(var ended, var words) ->
                    throw new CommandException(what + ": " + words);
            case OperationOutcome.StillRunning slow ->
                    throw new CommandException(
                            what + " takes longer than " + TIMEOUT.toSeconds() + " s");
            case OperationOutcome.Forgotten gone -> begun;
        };
    }

    private static NewInstance wanted(String name) {
        return new NewInstance(
                name,
                "",
                "",
                InstanceSource.image(IMAGE),
                Map.of(),
                Map.of(),
                null,
                false,
                false,
                "",
                false);
    }

    private static InstanceStateChange start() {
        return new InstanceStateChange("start", -1, false, false);
    }
}
