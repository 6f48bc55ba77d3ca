package dev.pileus.model.backup.proof;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResult.Tested;
import dev.pileus.model.backup.worth.ProofResult.Verdict;
import dev.pileus.model.backup.worth.ProofResults;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.DoubleConsumer;
import java.util.function.Predicate;

/// Runs the trials of a plan in turn, stores each verdict, and cleans up. Used for one run.
final class ProofRun {
    private final StepContext context;
    private final ServerApi server;
    private final Progress progress;
    private final BackupChoice choice;
    private final ScratchProject project;
    private final InstantSource time;
    private final Map<Object, State> states = new HashMap<>();
    private final List<Remark> remarks = new ArrayList<>();
    private final List<Verdict> verdicts = new ArrayList<>();

    /// The backups that have got a verdict, by name.
    private final Map<String, StoredBackup> tested = new HashMap<>();

    ProofRun(
            StepContext context,
            Progress progress,
            BackupChoice choice,
            ScratchProject project,
            InstantSource time) {
        this.context = context;
        this.server = context.server();
        this.progress = progress;
        this.choice = choice;
        this.project = project;
        this.time = time;
    }

    /// Blocks until the scratch project is removed.
    ///
    /// @param gaps what prevents a success
    /// @param ids names the backups
    Outcome run(
            ScratchOwner owner,
            List<InstanceTrial> trials,
            Duration limit,
            List<Remark> gaps,
            Phrase ids) {
        try (var _ = owner.lock();
                var _ = choice.backup().hold()) {
            removeOwnProjects();
            var results = ProofResults.of(owner.configuration(), choice.backup().store());
            // Fails before the first import if no verdict could be stored.
            var _ = results.read();
            try {
                project.create(server);
                runAll(trials, limit, results);
            } finally {
                tested.values().forEach(backup -> results.publish(backup).ifPresent(remarks::add));
                removeOwnProjects();
            }
        } catch (ClientException | FailedException e) {
            remarks.add(new Remark(Tone.DANGER, Phrase.of("proof.aborted"), ErrorTexts.of(e)));
        }
        remarks.addAll(gaps);
        int passed = Collections.frequency(verdicts, Verdict.PASSED);
        int started = Collections.frequency(verdicts, Verdict.STARTED);
        boolean worked = passed + started == trials.size();
        var fault = remarks.stream().filter(remark -> remark.tone() == Tone.DANGER).findFirst();
        boolean done = worked && fault.isEmpty();
        if (done) {
            context.readBack()
                    .found(ResultFinding.holds(Phrase.of("proof.readback", trials.size())));
        }
        Phrase counts =
                Phrase.of("proof.counts", passed, started, trials.size() - passed - started);
        if (worked && !done) {
            // The counts alone would read as a pass.
            counts = new Phrase.Joined(" ", List.of(fault.orElseThrow().headline(), counts));
        }
        boolean unfinished = verdicts.size() < trials.size() && passed + started == verdicts.size();
        var failure = unfinished ? "proof.unfinished" : "proof.failed";
        var success = started == 0 ? "proof.done" : "proof.done.started";
        remarks.addFirst(
                new Remark(
                        done ? Tone.OK : Tone.DANGER,
                        Phrase.of(done ? success : failure, ids),
                        counts));
        return new Outcome(done, remarks.stream().distinct().toList(), states, Optional.empty());
    }

    private void runAll(List<InstanceTrial> trials, Duration limit, ProofResults results) {
        var isStored = storedBackups();
        for (var trial : trials) {
            var label = trial.item().label();
            var backup = choice.backupOf(trial.item());
            int index = verdicts.size();
            DoubleConsumer share =
                    part -> {
                        requireNotStopped();
                        progress.tell(
                                Phrase.of("proof.progress", label), (index + part) / trials.size());
                    };
            share.accept(0);
            tell(label, new State(Phrase.of("plan.stage.running"), Tone.OK));
            var ending = trial.run(context.withShare(share), choice, limit);
            var verdict = ending.verdict();
            if (!verdict.hasWorked()) {
                // A cancelled test says nothing about the backup.
                requireNotStopped();
                remarks.add(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("proof.notProven", label, verdict.words()),
                                ending.reason()));
            }
            verdicts.add(verdict);
            tested.put(backup.name(), backup);
            tell(label, new State(verdict.words(), verdict.tone()));
            results.add(
                    new ProofResult(
                            Tested.of(backup, trial.item()),
                            backup.startedAt(),
                            time.instant(),
                            verdict),
                    isStored);
            project.clear(server, trial.definition().name());
        }
    }

    /// Returns a test of whether the backup that began at a time may still be in the store. Its ID
    /// can be later, since it follows the taken ones.
    private Predicate<Instant> storedBackups() {
        try {
            var ids = new TreeSet<>(choice.backup().store().names());
            return start ->
                    !ids.subSet(
                                    BackupNames.ID.format(start),
                                    BackupNames.ID.format(start.plus(Duration.ofHours(1))))
                            .isEmpty();
        } catch (StoreException unknown) {
            return _ -> true;
        }
    }

    private void requireNotStopped() {
        if (progress.isStopped()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }

    /// Removes this console's scratch projects, and names those of others, which may be in use.
    private void removeOwnProjects() {
        progress.tell(Phrase.of("proof.cleaning"), -1);
        for (var found : ScratchProject.among(server.projects().list())) {
            if (!found.owner().equals(project.owner())) {
                remarks.add(Remark.caution("proof.foreign", found.name()));
                continue;
            }
            try {
                found.remove(server);
            } catch (ClientException | FailedException e) {
                remarks.add(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("proof.leftover", found.name()),
                                ErrorTexts.of(e)));
            }
        }
    }

    private void tell(String row, State state) {
        states.put(row, state);
        progress.tell(row, state);
    }
}
