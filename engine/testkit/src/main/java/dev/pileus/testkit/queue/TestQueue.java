package dev.pileus.testkit.queue;

import dev.pileus.testkit.queue.Job.JvmKind;
import dev.pileus.testkit.queue.Worker.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// Runs jobs in one JVM for each processor. While those leave the processors idle, because their
/// tests wait for elections and time limits, it starts further jobs, up to twice as many.
final class TestQueue implements AutoCloseable {
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    /// The idle processors from which the number of jobs rises, and below which it falls.
    private static final double MANY_IDLE = 0.5;

    private static final double FEW_IDLE = 0.2;

    interface WorkerFactory {
        Worker start(JvmKind kind) throws IOException;
    }

    private final int processors = Runtime.getRuntime().availableProcessors();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletionService<Result> results = new ExecutorCompletionService<>(threads);
    private final Map<Worker, Job> running = new HashMap<>();
    private final List<Worker> idleWorkers = new ArrayList<>();
    private final PendingJobs pending;
    private final WorkerFactory workers;
    private final QueueOutput output;

    TestQueue(List<Job> jobs, WorkerFactory workers, QueueOutput output) {
        this.pending = new PendingJobs(jobs);
        this.workers = workers;
        this.output = output;
    }

    /// Runs the jobs, and returns the optional ones that did not fit into the time limit.
    List<Job> run(Duration limit) throws IOException, InterruptedException, ExecutionException {
        long began = System.nanoTime();
        long sampled = began;
        var use = ProcessorUse.now();
        int wanted = processors;
        while (true) {
            if (System.nanoTime() - sampled >= IDLE_INTERVAL.toNanos()) {
                var earlier = use;
                use = ProcessorUse.now();
                sampled = System.nanoTime();
                wanted = adjusted(wanted, use.idleShareSince(earlier) * processors);
            }
            startJobs(wanted, limit.minusNanos(System.nanoTime() - began));
            if (running.isEmpty()) {
                return pending.remaining();
            }
            closeSurplusWorkers();
            awaitResult();
        }
    }

    private int adjusted(int wanted, double idleProcessors) {
        if (idleProcessors >= MANY_IDLE) {
            return Math.clamp(running.size() + 1, processors, 2 * processors);
        }
        return idleProcessors < FEW_IDLE ? Math.max(wanted - 1, processors) : wanted;
    }

    private void startJobs(int wanted, Duration timeLeft) throws IOException {
        while (running.size() < wanted) {
            var idleKinds = idleWorkers.stream().map(Worker::kind).toList();
            var next = pending.take(running.values(), idleKinds, timeLeft);
            if (next.isEmpty()) {
                return;
            }
            var job = next.get();
            int index = idleKinds.lastIndexOf(job.jvmKind());
            var worker = index < 0 ? workers.start(job.jvmKind()) : idleWorkers.remove(index);
            running.put(worker, job);
            var _ = results.submit(() -> worker.run(job, job.limit()));
        }
    }

    private void awaitResult() throws IOException, InterruptedException, ExecutionException {
        var result = results.poll(IDLE_INTERVAL.toMillis() / 4, TimeUnit.MILLISECONDS);
        if (result == null) {
            output.stillRunning(running.values());
            return;
        }
        var worker = result.get().worker();
        running.remove(worker);
        if (worker.isAlive() && worker.isWorn()) {
            threads.execute(worker::close);
        } else if (worker.isAlive()) {
            idleWorkers.add(worker);
        }
        output.finished(result.get());
    }

    /// Ends idle JVMs, whose shared clusters take memory and processor time.
    private void closeSurplusWorkers() {
        for (var worker : List.copyOf(idleWorkers)) {
            if (idleWorkers.size() > processors || !pending.hasJobFor(worker.kind())) {
                idleWorkers.remove(worker);
                threads.execute(worker::close);
            }
        }
    }

    @Override
    public void close() {
        idleWorkers.addAll(running.keySet());
        idleWorkers.forEach(worker -> threads.execute(worker::close));
        threads.close();
    }
}
