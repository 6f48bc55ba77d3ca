package dev.pileus.model.backup.proof;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.StatusCode;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.backup.restore.ArchiveImport;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.files.StartLog;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The test of one instance. Leaves what it has imported to [ScratchProject#clear].
///
/// @param source the instance as it was backed up
/// @param definition the instance as it is imported
/// @param imports the volumes, and then the instance
/// @param command empty if the instance is only started
/// @param readiness present if `command` is the readiness command, which is repeated
/// @param findings of the planning; one of the tone `DANGER` prevents the test
record InstanceTrial(
        BackupItem item,
        Instance source,
        Instance definition,
        Map<BackupItem, ArchiveImport> imports,
        String command,
        Optional<ReadinessCheck> readiness,
        List<Remark> findings) {
    /// How long an instance must keep running before it counts as started.
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private static final Duration START = Duration.ofHours(1);
    private static final Retry POLL = Retry.every(Duration.ofMillis(500));

    /// A verdict with its reason, which is empty for an instance that has worked.
    record Ending(Verdict verdict, Phrase reason) {}

    Optional<Phrase> obstacle() {
        return findings.stream()
                .filter(one -> one.tone() == Tone.DANGER)
                .map(Remark::sentences)
                .findFirst();
    }

    /// Returns whether its data may be corrupt, and no command would show that. A readiness command
    /// need not read the data.
    boolean needsCheck() {
        return (command.isEmpty() || readiness.isPresent())
                && !imports.keySet().stream().allMatch(archive -> archive.capture().isOneMoment());
    }

    /// Restores, starts and checks the instance; blocks. Failures are verdicts.
    ///
    /// @throws StoreException if the store cannot be used, which says nothing about the backup
    Ending run(StepContext context, BackupChoice choice, Duration limit) {
        var server = context.server();
        var reached = Verdict.NOT_RESTORED;
        try {
            restore(context, choice);
            reached = Verdict.NOT_RUNNING;
            long pid = start(context, limit);
            if (command.isEmpty() && readiness.isEmpty()) {
                return new Ending(Verdict.STARTED, Phrase.verbatim(""));
            }
            var key = InstanceKey.of(definition);
            var result =
                    readiness.isPresent()
                            ? readiness.get().await(server, key, context.stopped())
                            : new InstanceCommand(command, limit)
                                    .run(server, key, context.stopped());
            if (result.failure().isPresent()) {
                // A shell exits with 126 or 127 if it cannot execute or find the program.
                boolean ran = !List.of(126, 127).contains(result.status().orElse(127));
                return new Ending(
                        ran ? Verdict.CHECK_FAILED : Verdict.CHECK_UNFINISHED,
                        result.failure().get());
            }
            running(context, pid);
            return new Ending(needsCheck() ? Verdict.STARTED : Verdict.PASSED, Phrase.verbatim(""));
        } catch (StoreException unusable) {
            throw unusable;
        } catch (ClientException | FailedException | UncheckedIOException e) {
            return new Ending(
                    reached,
                    reached == Verdict.NOT_RUNNING && losesPrivileges()
                            ? new Phrase.Joined(
                                    "\n",
                                    List.of(ErrorTexts.of(e), Phrase.of("proof.wasUnprivileged")))
                            : ErrorTexts.of(e));
        }
    }

    /// Returns whether the container was privileged, and is tested without that.
    private boolean losesPrivileges() {
        return Flags.isOn(source.setting(Isolation.PRIVILEGED))
                && !Flags.isOn(definition.setting(Isolation.PRIVILEGED));
    }

    private void restore(StepContext context, BackupChoice choice) {
        obstacle()
                .ifPresent(why -> {
                    throw new FailedException(why);
                });
        for (var archive : imports.keySet()) {
            var backup = choice.backupOf(archive);
            BackupVerifier.verify(
                            backup,
                            archive,
                            ArchiveTransfer.progress(archive.bytes(), 0, 0, context))
                    .ifPresent(damage -> {
                        backup.mark(true);
                        throw new FailedException(damage);
                    });
        }
        int done = 0;
        for (var upload : imports.values()) {
            double before = done++;
            upload.run(context.part(before / imports.size(), (before + 1) / imports.size()));
        }
        var imported =
                context.server().instances().get(definition.project(), definition.name()).value();
        if (!Isolation.holds(definition, imported)) {
            throw new FailedException(Phrase.of("proof.notIsolated"));
        }
    }

    /// Starts the instance, and returns its process ID once it has settled. A virtual machine runs
    /// even without a system to boot, so its agent must answer.
    private long start(StepContext context, Duration limit) {
        var server = context.server();
        var start = new InstanceStateChange("start", 0, false, false);
        try {
            context.finish(
                    server.instances().change(definition.project(), definition.name(), start),
                    START);
        } catch (FailedException failure) {
            // The log is deleted with the instance.
            throw StartLog.explain(failure, server, InstanceKey.of(definition));
        }
        long pid = server.instances().state(definition.project(), definition.name()).pid();
        if (definition.isVirtualMachine()
                && !POLL.within(limit).until(() -> running(context, pid).processes() > 0)) {
            throw new FailedException(Phrase.of("proof.noAgent", limit));
        }
        var settled = Deadline.in(SETTLING);
        if (!POLL.until(
                () -> {
                    boolean passed = settled.passed();
                    running(context, pid);
                    return passed;
                })) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
        return pid;
    }

    /// Returns the state; fails if the instance has stopped or restarted, or the user has
    /// cancelled.
    private InstanceState running(StepContext context, long pid) {
        if (context.isStopped()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
        var state = context.server().instances().state(definition.project(), definition.name());
        if (!List.of(StatusCode.RUNNING, StatusCode.READY).contains(state.statusCode())
                || state.pid() != pid
                || pid < 0) {
            throw new FailedException(Phrase.of("proof.stopped"));
        }
        return state;
    }
}
