package dev.pileus.domain.operations;

import dev.pileus.api.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Describes the work of a background operation.
///
/// @param description the text shown to users, such as `Evacuating cluster member`
/// @param project empty if the operation belongs to no project
/// @param resources the affected URLs by resource type, such as `instances` to `/1.0/instances/c1`
/// @param metadata the operation's initial metadata
/// @param cancellable whether [TaskBody] stops when its thread is interrupted
/// @param lines the WebSocket channels that clients connect to, if any
public record BackgroundTask(
        OperationClass kind,
        String description,
        String project,
        Map<String, List<String>> resources,
        Map<String, ?> metadata,
        boolean cancellable,
        Optional<OperationChannels> lines,
        TaskBody work) {
    public BackgroundTask {
        resources = Map.copyOf(resources);
        metadata = Map.copyOf(metadata);
    }

    /// Creates a task without project, resources or metadata that cannot be cancelled.
    public static BackgroundTask of(String description, TaskBody work) {
        return new BackgroundTask(
                OperationClass.TASK,
                description,
                "",
                Map.of(),
                Map.of(),
                false,
                Optional.empty(),
                work);
    }

    /// Returns a copy without body and metadata, so that a finished task releases their memory.
    BackgroundTask over() {
        return new BackgroundTask(
                kind,
                description,
                project,
                resources,
                Map.of(),
                cancellable,
                lines,
                progress -> {
                    throw new IllegalStateException("It is over");
                });
    }

    /// Returns a copy that belongs to the given project.
    public BackgroundTask in(String newProject) {
        return new BackgroundTask(
                kind, description, newProject, resources, metadata, cancellable, lines, work);
    }

    /// Returns a copy that lists these URLs as its affected resources of the given type.
    public BackgroundTask about(String resource, String... urls) {
        var more = new LinkedHashMap<>(resources);
        more.put(resource, List.of(urls));
        return new BackgroundTask(
                kind, description, project, more, metadata, cancellable, lines, work);
    }

    /// Returns a copy with the given initial metadata.
    public BackgroundTask telling(Map<String, ?> newMetadata) {
        return new BackgroundTask(
                kind, description, project, resources, newMetadata, cancellable, lines, work);
    }

    /// Returns a copy that clients may cancel, which interrupts its thread.
    public BackgroundTask canBeCancelled() {
        return new BackgroundTask(
                kind, description, project, resources, metadata, true, lines, work);
    }

    /// Returns a copy that is a WebSocket operation with the given channels.
    public BackgroundTask talking(OperationChannels newLines) {
        return new BackgroundTask(
                OperationClass.WEBSOCKET,
                description,
                project,
                resources,
                metadata,
                cancellable,
                Optional.of(newLines),
                work);
    }

    /// The work of a background operation, which runs on its own thread.
    @FunctionalInterface
    public interface TaskBody {
        /// Performs the work. An unchecked exception fails the operation.
        ///
        /// @throws InterruptedException if the operation was cancelled
        void run(Progress progress) throws InterruptedException;
    }

    /// The operation classes, with their values in the `operations.class` column.
    public enum OperationClass {
        TASK(1, "task"),
        WEBSOCKET(2, "websocket"),
        TOKEN(3, Operation.CLASS_TOKEN);

        private final int number;
        private final String title;

        OperationClass(int number, String title) {
            this.number = number;
            this.title = title;
        }

        int number() {
            return number;
        }

        /// Returns the name used in the REST API.
        public String title() {
            return title;
        }
    }
}
