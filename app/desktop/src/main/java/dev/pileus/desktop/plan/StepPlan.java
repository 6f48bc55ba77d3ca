package dev.pileus.desktop.plan;

import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.i18n.Messages;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.theme.Tone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A change that consists of requests, sent one after the other. Each kind of it is a record of
/// what was foreseen, and texts; dialog, run and outcome are the same for all.
public interface StepPlan extends PlannedChange {
    /// With what the keys of its texts begin, e.g. `members.remove.`. There are `title`,
    /// `subtitle`, `run` (the button), `activity`, `done`, and `failed`, which has the subject of
    /// the failed step as `{0}`.
    String key();

    /// Of all texts but `failed`.
    List<Object> arguments();

    List<Step> steps();

    /// What it means for the cluster.
    default List<Remark> verdicts(Messages messages) {
        return List.of();
    }

    /// What the user should know before saying yes.
    default List<Remark> cautions(Messages messages) {
        return List.of();
    }

    /// Why it cannot run; empty when it can.
    default List<Remark> obstacles(Messages messages) {
        return List.of();
    }

    /// Whether something is lost for good.
    default boolean isDestructive() {
        return false;
    }

    /// What the user has to tick before.
    default Optional<Phrase> acknowledgement() {
        return Optional.empty();
    }

    /// Whether the other steps still make sense when one has failed.
    default boolean goesOnAfterFailure() {
        return false;
    }

    /// How many steps are carried out at the same time; they must not depend on each other then.
    default int atOnce() {
        return 1;
    }

    /// What is said of a step that has failed, before the server's own words.
    default Phrase failure(Step step) {
        return Phrase.of(key() + "failed", step.subject());
    }

    /// What the cluster is left with when a later step has failed.
    ///
    /// @param done the steps that were carried out
    default Optional<Remark> leftBehind(Set<Step> done) {
        return Optional.empty();
    }

    /// What can be done once all is done, e.g. to take it back.
    default Optional<FollowUp> followUp() {
        return Optional.empty();
    }

    /// What can be done when a step has failed, e.g. to take the others back.
    ///
    /// @param done the steps that were carried out
    default Optional<FollowUp> followUp(Set<Step> done) {
        return Optional.empty();
    }

    /// The head of the column with what follows from a step.
    default String effectHead() {
        return "plan.effect";
    }

    /// What the table shows: the steps, unless a kind tells more than that.
    default List<PlanSheet.Row> rows(Messages messages) {
        return steps().stream().map(step -> step.row(messages)).toList();
    }

    /// What is one thing for the user, be it one request or several.
    ///
    /// @param subject what it is done to
    /// @param effect what follows, or what is noticed meanwhile; may be empty
    /// @param command the stock command that does the same, ready for a POSIX shell; may be empty
    record Step(String subject, Phrase action, Phrase effect, String command, Task task) {
        public PlanSheet.Row row(Messages messages) {
            return new PlanSheet.Row(
                    this, subject, messages.text(action), "", messages.text(effect), "", Tone.OK);
        }
    }

    /// The requests of a step. Implemented by records, so that equal plans are equal.
    interface Task {
        /// Whether the user wants to stop, while a task runs.
        ScopedValue<BooleanSupplier> STOPPED = ScopedValue.newInstance();

        /// Between two looks at that.
        Duration SLICE = Duration.ofSeconds(3);

        /// Blocks until it is done.
        ///
        /// @throws dev.pileus.client.ClientException when the server does not accept it
        /// @throws FailedException when the server accepted it and could not do it
        void run(ServerApi server);

        /// The same, telling how much of it is done.
        ///
        /// @param share hears 0 to 1
        default void run(ServerApi server, DoubleConsumer share) {
            run(server);
        }

        static boolean isStopped() {
            return STOPPED.isBound() && STOPPED.get().getAsBoolean();
        }

        /// Waits for what a server does in the background. It is cancelled when the user stops it.
        ///
        /// @return how it ended; empty when it was done at once
        /// @throws FailedException also when the server no longer knows what became of it
        static Optional<Operation> finish(ServerApi server, Accepted accepted, Duration limit) {
            return finish(server, accepted, limit, _ -> {});
        }

        /// The same, passing on how much is done where the server tells it.
        static Optional<Operation> finish(
                ServerApi server, Accepted accepted, Duration limit, DoubleConsumer share) {
            if (!(accepted instanceof Accepted.Running(var operation))) {
                return Optional.empty();
            }
            var end = System.nanoTime() + limit.toNanos();
            var tried = false;
            var cancelled = false;
            var outcome = server.operations().await(operation, SLICE);
            while (outcome instanceof OperationOutcome.StillRunning(var now)
                    && System.nanoTime() < end) {
                tell(now, share);
                if (!tried && isStopped()) {
                    tried = true;
                    cancelled = isCancelled(server, operation);
                }
                outcome = server.operations().await(operation, SLICE);
            }
            return switch (outcome) {
                case OperationOutcome.Failed(var _, var words) ->
                        throw new FailedException(
                                cancelled ? Phrase.of("plan.stopped") : Phrase.verbatim(words));
                case OperationOutcome.StillRunning _ ->
                        throw new FailedException(Phrase.of("plan.slow"));
                case OperationOutcome.Succeeded(var ended) -> Optional.of(ended);
                case OperationOutcome.Forgotten _ ->
                        throw new FailedException(Phrase.of("plan.forgotten"));
            };
        }

        private static void tell(Operation operation, DoubleConsumer share) {
            try {
                operation.share().ifPresent(share);
            } catch (FailedException stopped) {
                // the caller has to cancel the operation, and to wait for its end
            }
        }

        /// Copies a custom volume. Servers cannot cancel that: if the user has stopped it
        /// meanwhile, the finished copy is deleted.
        ///
        /// @param copy its name and member; it does not exist yet
        static void finishCopy(
                ServerApi server,
                String pool,
                StorageVolume volume,
                String targetPool,
                StorageVolume copy,
                Duration limit) {
            var volumes = server.volumes();
            finish(
                    server,
                    volumes.copy(pool, volume, targetPool, copy.name(), copy.location()),
                    limit);
            if (isStopped()) {
                try {
                    volumes.delete(targetPool, copy);
                } catch (ClientException refusal) {
                    throw new FailedException(
                            Phrase.of("plan.copyLeft", copy.name()),
                            FailedException.wordsOf(refusal));
                }
                throw new FailedException(Phrase.of("plan.stopped"));
            }
        }

        /// Moves a custom volume to another member. If the original is in use by now, whoever uses
        /// it goes on with it, and the copy is deleted. If it is deleted only in part, the copy
        /// stays.
        static void finishMove(
                ServerApi server,
                String pool,
                StorageVolume volume,
                String target,
                Duration limit) {
            var volumes = server.volumes();
            finishCopy(server, pool, volume, pool, volume.on(target), limit);
            try {
                volumes.delete(pool, volume);
            } catch (ClientException refusal) {
                // so servers say that it is in use
                if (refusal.isBadRequest()) {
                    volumes.delete(pool, volume.on(target));
                    throw refusal;
                }
                throw new FailedException(
                        Phrase.of("plan.twice", target, String.valueOf(refusal.getMessage())));
            }
        }

        /// What cannot be cancelled goes on to its end.
        private static boolean isCancelled(ServerApi server, Operation operation) {
            try {
                server.operations().cancel(operation.id());
                return true;
            } catch (ClientException impossible) {
                return false;
            }
        }
    }

    /// A step that was begun did not come to its end.
    final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Optional<Phrase> result;
        private final transient Phrase words;

        /// @param words the server's own where it said any
        public FailedException(Phrase words) {
            this(Optional.empty(), words);
        }

        /// @param result what became of it, where that is more than [StepPlan#failure] says
        public FailedException(Phrase result, Phrase words) {
            this(Optional.of(result), words);
        }

        private FailedException(Optional<Phrase> result, Phrase words) {
            super(words.toString());
            this.result = result;
            this.words = words;
        }

        Optional<Phrase> result() {
            return result;
        }

        /// What to say.
        public Phrase words() {
            return words;
        }

        /// What to say of any failure.
        public static Phrase wordsOf(Throwable failure) {
            return failure instanceof FailedException known
                    ? known.words()
                    : Phrase.verbatim(String.valueOf(failure.getMessage()));
        }
    }

    /// One of its texts.
    default Phrase text(String kind) {
        return Phrase.of(key() + kind, arguments().toArray());
    }

    @Override
    default boolean isEmpty() {
        return steps().isEmpty();
    }

    @Override
    default Optional<Phrase> activity() {
        return Optional.of(text("activity"));
    }

    @Override
    default PlanSheet sheet(Messages messages) {
        var rows = rows(messages);
        var obstacles = obstacles(messages);
        return new PlanSheet(
                messages.text(text("title")),
                messages.text(text("subtitle")),
                verdicts(messages),
                List.of(
                        messages.text("plan.subject"),
                        messages.text("plan.action"),
                        head("plan.goesTo", rows, PlanSheet.Row::place, messages),
                        head(effectHead(), rows, PlanSheet.Row::meanwhile, messages),
                        head("plan.why", rows, PlanSheet.Row::why, messages)),
                rows,
                "",
                "",
                Stream.concat(obstacles.stream(), cautions(messages).stream()).toList(),
                steps().stream()
                        .map(Step::command)
                        .filter(command -> !command.isEmpty())
                        .collect(Collectors.joining("\n")),
                new PlanSheet.Approval(
                        messages.text(text("run")),
                        obstacles.isEmpty(),
                        isDestructive(),
                        acknowledgement().map(messages::text).orElse("")));
    }

    /// A column without any text has no head, and is not shown.
    private static String head(
            String key,
            List<PlanSheet.Row> rows,
            Function<PlanSheet.Row, String> cell,
            Messages messages) {
        return rows.stream().map(cell).allMatch(String::isEmpty) ? "" : messages.text(key);
    }

    @Override
    default Outcome run(ServerApi server, Progress progress) {
        return new StepExecutor(this, server, progress).run();
    }
}
