package dev.pileus.testkit.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.pileus.base.Deadline;
import dev.pileus.testkit.DaemonStarts;
import dev.pileus.testkit.queue.ClassTimes.Cost;
import dev.pileus.testkit.queue.Job.JvmKind;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// A JVM that runs test classes of one module, one after the other, with the options, folder and
/// class path that Maven would give it.
final class Worker implements AutoCloseable {
    private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(2);

    /// The heap grows with each class that opens windows. Collecting 2 GB on a busy computer pauses
    /// a test for longer than its time limits allow.
    private static final Duration SERVICE_LIFE = Duration.ofMinutes(8);

    private final Deadline retirement = Deadline.in(SERVICE_LIFE);
    private final JvmKind kind;
    private final Path reports;
    private final Process process;
    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();

    /// Starts the JVM.
    ///
    /// @param build the build directory below each module, with the file `test-class-path`
    Worker(Path root, JvmKind kind, String build, Path reports) throws IOException {
        this.kind = kind;
        this.reports = reports;
        var built = root.resolve(kind.module()).resolve(build);
        var classPath =
                List.of(
                        built.resolve("test-classes").toString(),
                        built.resolve("classes").toString(),
                        Files.readString(built.resolve("test-class-path")).strip(),
                        System.getProperty("java.class.path"));
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@" + root.resolve(".mvn/test-jvm.options"),
                        "-D" + DaemonStarts.PROPERTY + "=true",
                        "-cp",
                        String.join(File.pathSeparator, classPath),
                        WorkerMain.class.getName(),
                        reports.toString());
        builder.environment().put("PILEUS_SHORT_LIVED", "yes");
        process =
                builder.directory(root.resolve(kind.module()).toFile())
                        .redirectErrorStream(true)
                        .start();
        // Also reads between two classes, so that a full pipe never blocks the JVM.
        Thread.ofPlatform().daemon().start(() -> read(process.inputReader(UTF_8)));
    }

    private void read(BufferedReader reader) {
        try (reader) {
            for (var line = reader.readLine(); line != null; line = reader.readLine()) {
                output.add(line);
            }
        } catch (IOException closed) {
            output.add(closed.toString());
        }
    }

    JvmKind kind() {
        return kind;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /// Returns whether the JVM is too old for another job.
    boolean isWorn() {
        return retirement.passed();
    }

    /// Runs a job, and writes its output to `CLASS.log`. If the JVM ends, or the job outlasts its
    /// limit, the job has failed.
    Result run(Job job, Duration limit) throws IOException, InterruptedException {
        var cases = (job.cases() + "#").split("#", -1);
        var className = job.test().name() + cases[0];
        var report = new ClassReport(reports, className);
        var processorBefore = ProcessorUse.ofTree(process.toHandle());
        long began = System.nanoTime();
        int starts = 0;
        try (var log = Files.newBufferedWriter(report.file(".log"), CREATE, APPEND)) {
            var requests = process.outputWriter(UTF_8);
            requests.write(String.join("\t", className, job.tags(), cases[1]) + "\n");
            requests.flush();
            var end = Deadline.in(limit);
            for (var line = next(end); !line.equals(WorkerMain.FINISHED); line = next(end)) {
                starts += line.contains(DaemonStarts.LINE) ? 1 : 0;
                log.append(line).append('\n').flush();
            }
        } catch (IOException e) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
            report.fail("its JVM", e);
            report.write();
        }
        var wall = Duration.ofNanos(System.nanoTime() - began);
        var processor = ProcessorUse.ofTree(process.toHandle()).minus(processorBefore);
        return new Result(
                this,
                job,
                report,
                new Cost(wall, processor.isNegative() ? Duration.ZERO : processor, starts));
    }

    /// Waits for a line. The end of the stream would not show the JVM's exit, since a process that
    /// it has left behind may keep the pipe open.
    private String next(Deadline end) throws IOException, InterruptedException {
        while (!end.passed()) {
            boolean alive = process.isAlive();
            var line = output.poll(1, TimeUnit.SECONDS);
            if (line != null) {
                return line;
            }
            if (!alive) {
                throw new EOFException("The JVM ended with status " + process.exitValue());
            }
        }
        throw new IOException("The class has not ended in time.\n" + whereabouts());
    }

    /// Describes what the JVM is doing: its child processes, and all threads, virtual ones too.
    private String whereabouts() throws IOException, InterruptedException {
        var threads = reports.resolve(process.pid() + ".threads");
        new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        String.valueOf(process.pid()),
                        "Thread.dump_to_file",
                        "-overwrite",
                        threads.toAbsolutePath().toString())
                .start()
                .waitFor(EXIT_TIMEOUT);
        return process.descendants()
                        .map(child -> child.pid() + " " + child.info().commandLine().orElse(""))
                        .collect(Collectors.joining("\n", "", "\n"))
                + Files.readString(threads);
    }

    /// Ends the JVM after it has removed its shared clusters, and reports a failure if it cannot.
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(EXIT_TIMEOUT) || process.exitValue() != 0) {
                var report = new ClassReport(reports, kind.module().replace('/', '.'));
                report.fail("the end of its JVM", new IOException(String.join("\n", output)));
                report.write();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            process.destroyForcibly();
        }
    }

    record Result(Worker worker, Job job, ClassReport report, Cost cost) {}
}
