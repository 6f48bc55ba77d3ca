package dev.pileus.model.planfile;

import dev.pileus.base.DurableFiles;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.connections.KnownClusters;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Remembers which plan files were run on this computer, by the window or a command. Before a plan
/// sends its first request, a folder is created for it in `applied-plans`; that creation is atomic
/// between processes.
public final class AppliedPlans {
    private static final int VERSION = 1;
    private static final JsonFormat<RunRecord> FORMAT =
            JsonFormat.ofRecord(VERSION, RunRecord.class, JsonFormat::line);

    private final Path directory;
    private final ClusterRegistry registry;
    private final InstantSource time;

    /// Creates the accessor without reading or writing any file.
    ///
    /// @param configuration the console's configuration directory
    public AppliedPlans(Path configuration, InstantSource time) {
        this.directory = configuration.resolve("applied-plans");
        this.registry = new ClusterRegistry(configuration);
        this.time = time;
    }

    KnownClusters knownClusters() {
        return registry.read();
    }

    Instant now() {
        return time.instant();
    }

    /// The stored result of running a plan file.
    ///
    /// @param done false if a step has failed
    record RunRecord(int version, @Nullable Instant endedAt, boolean done) {
        /// Stands for a run that is still in progress or was killed, or whose record cannot be
        /// read.
        static final RunRecord UNKNOWN = new RunRecord(VERSION, null, false);
    }

    /// Returns the latest run of a plan; empty if there was none.
    Optional<RunRecord> of(SavedPlan plan) {
        return Files.exists(folder(plan))
                ? Optional.of(result(plan).readIfUsable().orElse(RunRecord.UNKNOWN))
                : Optional.empty();
    }

    /// Records that a plan file begins to run, unless it was run before.
    ///
    /// @param again whether to allow it although it was run before
    /// @return false if an earlier run forbids this one
    boolean begin(SavedPlan plan, boolean again) throws IOException {
        var folder = folder(plan);
        DurableFiles.closeDirectory(folder);
        try {
            Files.createDirectory(folder);
        } catch (FileAlreadyExistsException earlier) {
            if (!again) {
                return false;
            }
            Files.deleteIfExists(result(plan).path());
        }
        return true;
    }

    void end(SavedPlan plan, boolean done) throws IOException {
        result(plan).write(new RunRecord(VERSION, time.instant(), done));
    }

    private JsonFile<RunRecord> result(SavedPlan plan) {
        return new JsonFile<>(folder(plan).resolve("result.json"), FORMAT);
    }

    private Path folder(SavedPlan plan) {
        return directory.resolve(PlanFormat.id(plan));
    }
}
