package dev.pileus.model.transfer;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.twins.AutostartHold;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.power.MarkedStop;
import dev.pileus.model.change.power.MarkedStop.Purpose;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.readback.ReadBack;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// One run of a move or an incremental refresh. After a failure it restores the original's state,
/// unless the files differ or the copy has taken over, and reports what both clusters hold. On the
/// target it deletes only a [ReplacedInstance]. At no time can both instances of a move start by
/// themselves.
final class TransferRun {

    private static final Duration TIMEOUT = Duration.ofHours(6);
    private static final Purpose PURPOSE = Purpose.of(Work.TRANSFER);

    private final TransferSurvey survey;
    private final ServerApi source;
    private final ServerApi target;
    private final SendProgress progress;
    private final InstanceKey copy;
    private final TransferData data;

    /// The context of the work after the last step, which the user cannot cancel.
    private final StepContext afterSteps;

    private final Set<Stage> begun = EnumSet.noneOf(Stage.class);
    private final Set<Stage> completed = EnumSet.noneOf(Stage.class);

    /// The original as it was when sending began.
    private InstanceReading sent;

    private Custody custody = Custody.ORIGINAL;
    private volatile boolean ended;

    /// Which instance of a move is the one to use, which decides the recovery.
    private enum Custody {
        ORIGINAL,
        /// The files are being compared, or have failed the comparison.
        NEITHER,
        /// The copy may have got the autostart, but can still be taken back.
        PASSING,
        COPY
    }

    /// The steps in their order. They hold no state, so that equal plans are equal.
    enum Stage implements Task {
        SET_ASIDE,
        STOP,
        SEND,
        VERIFY,
        DISCARD,
        START,
        DELETE;

        @Override
        public void run(StepContext context) {
            throw new IllegalStateException("A stage runs only as a part of its plan");
        }
    }

    TransferRun(
            TransferSurvey survey, StepContext context, ServerApi target, SendProgress progress) {
        this.survey = survey;
        this.source = context.server();
        this.target = target;
        this.progress = progress;
        this.copy = survey.options().copy();
        this.data = new TransferData(survey, source, target);
        this.afterSteps = context.uncancellable();
        this.sent = survey.original();
    }

    /// Runs the plan's steps, reads the copy back, and recovers if a step fails.
    Outcome supervise(Supplier<Outcome> steps) {
        Outcome outcome;
        try {
            outcome = steps.get();
            if (outcome.isDone() && !survey.deletes()) {
                var _ = readCopyBack(afterSteps.readBack());
            }
        } catch (RuntimeException unexpected) {
            recover();
            throw unexpected;
        } finally {
            ended = true;
        }
        if (outcome.isDone()) {
            return outcome;
        }
        var remarks = new ArrayList<>(outcome.remarks());
        // A notice shows only the first remark, which must tell of an instance that is down.
        recover()
                .forEach(
                        left -> remarks.add(left.tone() == Tone.DANGER ? 0 : remarks.size(), left));
        return new Outcome(false, remarks, outcome.states(), Optional.empty());
    }

    void run(Stage stage, StepContext context) {
        var original = new MarkedStop(context, survey.key());
        switch (stage) {
            case SET_ASIDE -> survey.replaced().orElseThrow().requireAsPlanned(target);
            case STOP -> {
                requireAsPlanned(true);
                original.mark(sent.instance(), PURPOSE);
            }
            case SEND -> requireAsPlanned(survey.instance().isRunning() && !survey.moves());
            case VERIFY -> {}
            case DISCARD ->
                    require(
                            completed.contains(Stage.VERIFY),
                            "transfer.unready",
                            survey.copyTitle());
            case START -> requireOriginalUntouched();
            case DELETE -> requireReplaceable(context);
        }
        begun.add(stage);
        switch (stage) {
            case SET_ASIDE -> survey.replaced().orElseThrow().setAside(context.withServer(target));
            case STOP -> InstanceStop.shutDown(context, ShutdownLimit.forDiskWork(sent.instance()));
            case SEND -> send(context);
            case VERIFY -> verify(context);
            case DISCARD -> survey.replaced().orElseThrow().delete(context.withServer(target));
            case START -> {
                releaseCopy(context);
                original.handOver(new MarkedStop(context.withServer(target), copy), PURPOSE);
            }
            case DELETE -> delete(context);
        }
        completed.add(stage);
    }

    private void requireAsPlanned(boolean running) {
        sent = InstanceReading.read(source, survey.key());
        require(
                sent.isConfiguredAs(survey.original())
                        && (running ? sent.instance().isRunning() : sent.isStopped()),
                "transfer.changed",
                survey.originalTitle());
        var present = InstanceReading.find(target, copy);
        require(
                survey.earlier()
                        .map(earlier ->
                                present.filter(now -> now.isUntouchedSince(earlier)).isPresent()
                                        && earlier.snapshotsMissingIn(sent)
                                                .equals(
                                                        earlier.snapshotsMissingIn(
                                                                survey.original())))
                        .orElse(present.isEmpty()),
                "transfer.changed",
                survey.copyTitle());
    }

    private void send(StepContext context) {
        if (survey.moves()) {
            hold(context);
        }
        data.sendVolumes(context);
        if (survey.mode() == Mode.ARCHIVE) {
            progress.begin(Mode.ARCHIVE);
            data.sendArchive(sent, context);
            return;
        }
        var wanted = new WantedCopy(survey);
        new ServerMigration(survey, wanted.definition(), context, target, progress).run();
        if (!survey.moves()) {
            var now = target.instances().get(copy.project(), copy.name());
            var lastStart =
                    survey.earlier().map(one -> one.instance().lastUsedAt()).orElse(Instant.EPOCH);
            var unread = CopyRecord.of(survey.makesStandby(), Map.of(), Map.of());
            context.withServer(target)
                    .finish(
                            target.instances()
                                    .update(
                                            copy.project(),
                                            copy.name(),
                                            wanted.update(now.value(), lastStart, unread),
                                            now.etag()),
                            TIMEOUT);
        }
    }

    private void hold(StepContext context) {
        AutostartHold.apply(context, survey.key(), AutostartHold::held);
        var held = InstanceReading.read(source, survey.key());
        require(
                held.isStopped() && held.isHeldFormOf(sent),
                "transfer.touched",
                survey.originalTitle());
        sent = held;
    }

    private void verify(StepContext context) {
        var arrived = InstanceReading.read(target, copy);
        var differences =
                Stream.concat(
                                new WantedCopy(survey).differences(arrived).stream(),
                                sent.snapshotsMissingIn(arrived).stream()
                                        .map(name -> "snapshots/" + name))
                        .toList();
        require(differences.isEmpty(), "transfer.differs", String.join(", ", differences));
        data.verifyVolumes();
        if (survey.deletes()) {
            compare(arrived, context);
        }
        if (survey.moves() && !survey.restarts()) {
            requireOriginalUntouched();
            releaseCopy(context);
        }
    }

    private void compare(InstanceReading arrived, StepContext context) {
        custody = Custody.NEITHER;
        try {
            data.compare(sent, arrived, context);
            custody = Custody.ORIGINAL;
        } finally {
            if (context.isStopped()) {
                custody = Custody.ORIGINAL;
            }
        }
    }

    private void releaseCopy(StepContext context) {
        custody = Custody.PASSING;
        AutostartHold.apply(context.withServer(target), copy, TransferRun::inService);
    }

    /// Returns the keys of a moved instance, which is no standby even if its original was one.
    private static Map<String, String> inService(Map<String, String> config) {
        var released = AutostartHold.released(config);
        released.remove(CopyRecord.KEY);
        return released;
    }

    private void requireOriginalUntouched() {
        require(
                InstanceReading.read(source, survey.key()).isUntouchedSince(sent),
                "transfer.touched",
                survey.originalTitle());
    }

    private void requireReplaceable(StepContext context) {
        require(
                completed.contains(Stage.VERIFY) && readCopyBack(context.readBack()).isAsPlanned(),
                "transfer.unready",
                survey.copyTitle());
        requireCopyReady();
        requireOriginalUntouched();
        // The exports take long, and a return to the original would lose what the copy writes.
        custody = Custody.COPY;
        data.requireUnwritten();
        requireCopyReady();
        requireOriginalUntouched();
    }

    private ResultReport readCopyBack(ReadBack readBack) {
        readBack.expect(
                List.of(survey.expectedCopy(() -> Optional.of(target).filter(_ -> !ended))));
        return readBack.confirm();
    }

    private void requireCopyReady() {
        var now = InstanceReading.read(target, copy);
        require(
                survey.restarts() ? now.instance().isRunning() : now.isStopped(),
                "transfer.unready",
                survey.copyTitle());
    }

    private void delete(StepContext context) {
        context.finish(
                source.instances().delete(survey.key().project(), survey.key().name()), TIMEOUT);
        data.deleteVolumes();
        context.readBack().expect(survey.expectedDeletions());
    }

    private static void require(boolean holds, String key, String subject) {
        if (!holds) {
            throw new FailedException(Phrase.of(key, subject));
        }
    }

    private List<Remark> recover() {
        var left = new ArrayList<>(recoverInstances());
        if (completed.contains(Stage.DISCARD)) {
            left.add(Remark.neutral("transfer.back.deleted", survey.copyTitle()));
        } else if (begun.contains(Stage.SET_ASIDE)) {
            survey.replaced()
                    .flatMap(replaced -> replaced.putBack(afterSteps.withServer(target)))
                    .ifPresent(left::add);
        }
        return left;
    }

    private List<Remark> recoverInstances() {
        if (begun.contains(Stage.DELETE)) {
            // The original may be partly deleted, so the verified copy stays in service.
            return List.of(
                    Remark.danger(
                            "transfer.left.undeleted", survey.originalTitle(), survey.copyTitle()));
        }
        if (custody == Custody.COPY) {
            return List.of(
                    Remark.caution(
                            "transfer.left.takenOver", survey.originalTitle(), survey.copyTitle()));
        }
        var original = new MarkedStop(afterSteps, survey.key());
        if (custody == Custody.PASSING && !stopCopy()) {
            original.removeMark();
            return List.of(
                    Remark.danger(
                            "transfer.left.mayRun", survey.originalTitle(), survey.copyTitle()));
        }
        var left = new ArrayList<Remark>();
        if (custody == Custody.NEITHER) {
            original.removeMark();
            left.add(
                    Remark.danger(
                            "transfer.left.held", survey.originalTitle(), survey.copyTitle()));
        } else {
            left.add(restoreOriginal(original));
            original.endMark();
            left.add(leftOnTarget());
        }
        left.addAll(data.leftOnTarget());
        return left;
    }

    /// Returns whether the copy is known to be stopped and held; both have the same addresses.
    private boolean stopCopy() {
        var there = afterSteps.withServer(target);
        try {
            var now = InstanceReading.find(target, copy);
            if (now.isPresent() && !now.get().isStopped()) {
                // A guest that is still booting ignores the request to shut down.
                InstanceStop.force(there, copy);
            }
            now.ifPresent(_ -> AutostartHold.apply(there, copy, AutostartHold::held));
            return true;
        } catch (ClientException | FailedException unknown) {
            return false;
        }
    }

    private Remark restoreOriginal(MarkedStop original) {
        var title = survey.originalTitle();
        try {
            if (survey.moves()
                    && begun.contains(Stage.SEND)
                    && !AutostartHold.isHeld(survey.instance().config())) {
                AutostartHold.apply(afterSteps, survey.key(), AutostartHold::released);
            }
            if (begun.contains(Stage.STOP)
                    && !InstanceReading.read(source, survey.key()).instance().isUp()) {
                original.start();
                return Remark.neutral("transfer.left.restarted", title);
            }
            return begun.contains(Stage.STOP) && !completed.contains(Stage.STOP)
                    ? Remark.caution("copies.notStopped", title)
                    : Remark.neutral("transfer.left.original", title);
        } catch (ClientException | FailedException failure) {
            return new Remark(
                    Tone.DANGER, Phrase.of("transfer.left.stopped", title), ErrorTexts.of(failure));
        }
    }

    private Remark leftOnTarget() {
        var title = survey.copyTitle();
        if (!begun.contains(Stage.SEND)) {
            return Remark.neutral("transfer.left.unchanged", survey.target().name());
        }
        if (survey.earlier().isPresent()) {
            return Remark.caution("transfer.left.partlyRefreshed", title);
        }
        try {
            return InstanceReading.find(target, copy).isEmpty()
                    ? Remark.neutral(
                            survey.replaced().isPresent()
                                    ? "transfer.back.nothing"
                                    : "transfer.left.nothing",
                            title)
                    : Remark.caution(
                            completed.contains(Stage.VERIFY)
                                    ? "transfer.left.verified"
                                    : "transfer.left.unverified",
                            title);
        } catch (ClientException unknown) {
            return Remark.caution("transfer.left.unknown", title);
        }
    }
}
