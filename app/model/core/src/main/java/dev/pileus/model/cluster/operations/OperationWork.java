package dev.pileus.model.cluster.operations;

import dev.pileus.api.Operation;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.operations.OperationWork.Verb;
import dev.pileus.model.cluster.state.OperationKind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The kind of work that an operation does. The desktop has a localised text for each kind.
public sealed interface OperationWork {
    record Evacuating(String member) implements OperationWork {}

    record Restoring(String member) implements OperationWork {}

    /// Cluster healing: moves the instances of offline members to other members.
    record Healing() implements OperationWork {}

    /// Work on one instance.
    record OnInstance(Verb verb, InstanceKey instance) implements OperationWork {}

    /// An unrecognised operation, with the server's description.
    record Other(String description) implements OperationWork {}

    /// Classifies an operation by the server's description of it.
    static OperationWork of(Operation operation) {
        return WorkReader.read(operation);
    }

    /// The action that an operation performs on an instance.
    enum Verb {
        CREATING,
        STARTING,
        STOPPING,
        RESTARTING,
        FREEZING,
        UNFREEZING,
        MIGRATING,
        RENAMING,
        UPDATING,
        DELETING,
        EXECUTING,
        BACKING_UP,
        SNAPSHOTTING,
        RESTORING
    }

    /// The progress of an operation.
    ///
    /// @param share 0 to 1; empty if unknown
    /// @param count finished and total instances, for evacuations and restores
    /// @param step the server's text for the current step; may be empty
    /// @param bytesPerSecond the rate of a transfer
    /// @param left the remaining time at the rate so far; empty until a rate is known
    record OperationProgress(
            OptionalDouble share,
            Optional<Count> count,
            String step,
            OptionalLong bytesPerSecond,
            Optional<Duration> left) {
        /// The number of finished instances and their total number.
        public record Count(int done, int all) {}
    }

    /// The lifecycle state of an operation.
    public sealed interface OperationStage {
        record Running() implements OperationStage {}

        record Cancelling() implements OperationStage {}

        record Succeeded() implements OperationStage {}

        record Cancelled() implements OperationStage {}

        /// The operation has failed.
        ///
        /// @param error the server's error message
        record Failed(String error) implements OperationStage {}

        static OperationStage of(Operation operation) {
            return switch (operation.statusCode()) {
                case StatusCode.SUCCESS -> new Succeeded();
                case StatusCode.CANCELLED -> new Cancelled();
                case StatusCode.CANCELLING -> new Cancelling();
                default -> operation.hasFailed() ? new Failed(operation.err()) : new Running();
            };
        }

        default boolean isOver() {
            return switch (this) {
                case Running r -> false;
                case Cancelling c -> false;
                case Succeeded s -> true;
                case Cancelled c -> true;
                case Failed f -> true;
            };
        }
    }

    /// Combines an operation's kind with the member or instance that it names.
    final class WorkReader {

        private static final Pattern PART = Pattern.compile("^(/1\\.0/instances/[^/?]+)/[^?]*");

        private static final Map<OperationKind, Verb> VERBS =
                Map.ofEntries(
                        Map.entry(OperationKind.CREATING, Verb.CREATING),
                        Map.entry(OperationKind.STARTING, Verb.STARTING),
                        Map.entry(OperationKind.STOPPING, Verb.STOPPING),
                        Map.entry(OperationKind.RESTARTING, Verb.RESTARTING),
                        Map.entry(OperationKind.FREEZING, Verb.FREEZING),
                        Map.entry(OperationKind.UNFREEZING, Verb.UNFREEZING),
                        Map.entry(OperationKind.MIGRATING, Verb.MIGRATING),
                        Map.entry(OperationKind.RENAMING, Verb.RENAMING),
                        Map.entry(OperationKind.UPDATING, Verb.UPDATING),
                        Map.entry(OperationKind.DELETING, Verb.DELETING),
                        Map.entry(OperationKind.EXECUTING, Verb.EXECUTING),
                        Map.entry(OperationKind.BACKING_UP, Verb.BACKING_UP),
                        Map.entry(OperationKind.SNAPSHOTTING, Verb.SNAPSHOTTING),
                        Map.entry(OperationKind.RESTORING_SNAPSHOT, Verb.RESTORING));

        private WorkReader() {}

        static OperationWork read(Operation operation) {
            return switch (OperationKind.of(operation)) {
                case EVACUATING_MEMBER -> new OperationWork.Evacuating(operation.location());
                case RESTORING_MEMBER -> new OperationWork.Restoring(operation.location());
                case HEALING_CLUSTER -> new OperationWork.Healing();
                default -> onInstance(operation);
            };
        }

        private static OperationWork onInstance(Operation operation) {
            var description = operation.description();
            var verb = Optional.ofNullable(VERBS.get(OperationKind.of(operation)));
            var instance = instances(operation).findFirst();
            if (verb.isEmpty() || instance.isEmpty()) {
                return new OperationWork.Other(description);
            }
            return new OperationWork.OnInstance(verb.get(), instance.get());
        }

        /// Returns the instances that an operation names, then those whose snapshots, backups or
        /// logs it names.
        static Stream<InstanceKey> instances(Operation operation) {
            var urls = operation.entityUrls();
            return Stream.concat(urls.stream(), urls.stream().map(WorkReader::instanceUrl))
                    .flatMap(url -> InstanceKey.ofUrl(url).stream());
        }

        /// Shortens the URL of an instance's snapshot, backup or log to the instance's URL, keeping
        /// the query.
        static String instanceUrl(String url) {
            return PART.matcher(url).replaceFirst("$1");
        }
    }
}
