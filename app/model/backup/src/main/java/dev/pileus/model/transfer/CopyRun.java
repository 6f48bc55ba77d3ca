package dev.pileus.model.transfer;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.run.StagedExports;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// One run of a copy or a refresh. The former copy stays as it is until the new one is verified,
/// and is deleted only if it holds nothing that the user has not given up.
final class CopyRun {
    /// The age from which an unfinished copy is not that of a run which is still going on.
    private static final Duration ABANDONED = Duration.ofDays(2);

    private final TransferSurvey survey;
    private final ServerApi target;
    private final SendProgress progress;
    private final StepContext afterSteps;
    private final UnfinishedCopies unfinished;
    private final IncomingCopy incoming;
    private final CopySwap swap;
    private final Set<Stage> completed = EnumSet.noneOf(Stage.class);

    /// The original as it was when the run began.
    private InstanceReading sent;

    /// The names of the snapshots that the original had both before and after it was read.
    private Set<String> lasting = Set.of();

    private Optional<SourceMoment.Archives> archives = Optional.empty();
    private Optional<Remark> kept = Optional.empty();
    private volatile boolean ended;

    /// The steps in their order. They hold no state, so that equal plans are equal.
    enum Stage implements Task {
        CAPTURE,
        SEND,
        VERIFY,
        SWAP,
        DISCARD;

        @Override
        public void run(StepContext context) {
            throw new IllegalStateException("A stage runs only as a part of its plan");
        }

        boolean isPartOf(TransferSurvey survey) {
            return switch (this) {
                case CAPTURE -> survey.mode() == Mode.ARCHIVE;
                case SEND, VERIFY, SWAP -> true;
                case DISCARD ->
                        survey.former()
                                .filter(former ->
                                        former.knowledge() != FormerCopy.Knowledge.UNRECORDED)
                                .isPresent();
            };
        }

        Step step(TransferSurvey survey) {
            var key = "transfer.step." + name().toLowerCase(Locale.ROOT);
            var place = survey.place();
            return new Step(
                    this == CAPTURE ? survey.originalTitle() : survey.copyTitle(),
                    Phrase.of(key),
                    Phrase.of(
                            key + (this == VERIFY && survey.comparesCopy() ? ".files" : ".effect"),
                            VolumeChange.place(place.pool(), place.member()),
                            survey.mode().title()),
                    "",
                    this);
        }
    }

    CopyRun(TransferSurvey survey, StepContext context, ServerApi target, Progress progress) {
        this.survey = survey;
        this.target = target;
        this.progress = new SendProgress(progress, Stage.SEND.step(survey));
        afterSteps = context.uncancellable();
        var begun = survey.copying().time().instant();
        unfinished = new UnfinishedCopies(survey, target, begun);
        incoming = new IncomingCopy(survey, target, unfinished);
        swap = new CopySwap(survey, afterSteps.withServer(target), incoming, begun);
        sent = survey.original();
    }

    /// Runs the plan's steps, reads the copy back, and cleans up.
    Outcome supervise(Supplier<Outcome> steps) {
        Outcome outcome;
        try {
            outcome = steps.get();
            if (outcome.isDone()) {
                unfinished.deleteOlder(Duration.ZERO);
                var readBack = afterSteps.readBack();
                readBack.expect(
                        List.of(
                                survey.expectedCopy(
                                        () -> Optional.of(target).filter(_ -> !ended))));
                var _ = readBack.confirm();
            }
        } catch (RuntimeException unexpected) {
            recover();
            throw unexpected;
        } finally {
            ended = true;
            survey.copying().moment().ifPresent(SourceMoment::delete);
        }
        var remarks = new ArrayList<>(outcome.remarks());
        (outcome.isDone() ? kept : Optional.of(recover())).ifPresent(remarks::add);
        return new Outcome(outcome.isDone(), remarks, outcome.states(), Optional.empty());
    }

    void run(Stage stage, StepContext context) {
        if (completed.isEmpty()) {
            begin(context.server());
        }
        switch (stage) {
            case CAPTURE -> {
                var moment = survey.copying().moment().orElseThrow();
                archives = Optional.of(moment.take(context, progress.progress()));
                noteSnapshots(context.server());
            }
            case SEND -> send(context);
            case VERIFY -> incoming.verify(sent, lasting, context);
            case SWAP -> swap();
            case DISCARD -> discard(survey.former().orElseThrow(), context.withServer(target));
        }
        completed.add(stage);
    }

    private void begin(ServerApi source) {
        sent = InstanceReading.read(source, survey.key());
        if (!sent.isConfiguredAs(survey.original())) {
            throw new FailedException(Phrase.of("transfer.changed", survey.originalTitle()));
        }
        survey.former().ifPresent(former -> former.requireAsPlanned(target, survey.copyTitle()));
        unfinished.deleteOlder(ABANDONED);
    }

    private void send(StepContext context) {
        if (archives.isPresent()) {
            progress.begin(Mode.ARCHIVE);
            incoming.importAll(archives.get(), sent, context);
        } else {
            incoming.migrate(context, progress);
            noteSnapshots(context.server());
        }
    }

    /// Asks the source for the last time, so that the copy can be completed if that fails.
    private void noteSnapshots(ServerApi source) {
        var gone = sent.snapshotsMissingIn(InstanceReading.read(source, survey.key()));
        lasting =
                sent.snapshots().stream()
                        .map(InstanceSnapshot::name)
                        .filter(name -> !gone.contains(name))
                        .filter(name -> !StagedExports.isTemporarySnapshot(name))
                        .collect(Collectors.toSet());
    }

    private void swap() {
        swap.run();
        completed.add(Stage.SWAP);
        survey.former()
                .filter(former -> former.knowledge() == FormerCopy.Knowledge.UNRECORDED)
                .ifPresent(former -> keep(former, "transfer.former.kept"));
    }

    private void discard(FormerCopy former, StepContext there) {
        if (former.isUnwritten(there, swap::asideName)) {
            swap.deleteFormer(former);
        } else {
            keep(former, "transfer.former.written");
        }
    }

    private void keep(FormerCopy former, String reason) {
        swap.keepFormer(former);
        kept = Optional.of(Remark.caution(reason, survey.copyTitle(), asideTitle()));
    }

    private String asideTitle() {
        return survey.target().name() + ":" + swap.aside().title();
    }

    /// Takes back a failed swap, deletes the unfinished copy, and tells what the target holds.
    private Remark recover() {
        var title = survey.copyTitle();
        var waiting = survey.target().name() + ":" + incoming.key().title();
        if (completed.contains(Stage.SWAP)) {
            return Remark.caution("transfer.former.left", title, asideTitle());
        }
        if (!swap.undo()) {
            return Remark.danger("transfer.swap.stuck", title, asideTitle(), waiting);
        }
        var state =
                Phrase.of(
                        survey.former().isPresent()
                                ? "transfer.left.former"
                                : "transfer.left.nothing",
                        title);
        return unfinished.deleteOwn()
                ? new Remark(Tone.NEUTRAL, state)
                : new Remark(Tone.CAUTION, state, Phrase.of("transfer.left.incoming", waiting));
    }
}
