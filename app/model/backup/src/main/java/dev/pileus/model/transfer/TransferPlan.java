package dev.pileus.model.transfer;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.model.transfer.TransferRun.Stage;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/// The plan of a transfer. The source's [PlanRunner] runs it, and the plan itself checks the marks
/// of the target.
///
/// @param losses the statements about data that the user must confirm
public record TransferPlan(
        TransferSurvey survey,
        List<Remark> obstacles,
        List<Remark> cautions,
        List<Phrase> losses,
        List<Effect> stated)
        implements CrossClusterPlan {
    public TransferPlan {
        obstacles = List.copyOf(obstacles);
        cautions = List.copyOf(cautions);
        losses = List.copyOf(losses);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return stated;
    }

    @Override
    public String key() {
        return "transfer." + survey.options().kind().id() + ".";
    }

    @Override
    public List<Object> arguments() {
        return List.of(survey.originalTitle(), survey.copyTitle());
    }

    @Override
    public boolean isDestructive() {
        return survey.moves() || survey.earlier().isPresent();
    }

    @Override
    public List<String> identities() {
        var overwritten =
                survey.occupant().stream()
                        .map(InstanceReading::instance)
                        .map(one ->
                                survey.copyTitle()
                                        + " "
                                        + one.createdAt()
                                        + " "
                                        + one.lastUsedAt());
        var written =
                survey.former().stream()
                        .flatMap(former ->
                                former.writtenDisks().stream()
                                        .map(disk -> disk + " " + former.digests().get(disk)));
        return Stream.of(overwritten, written, survey.volumes().stream().map(VolumeCopy::identity))
                .flatMap(Function.identity())
                .toList();
    }

    @Override
    public TransferTarget target() {
        return survey.target();
    }

    @Override
    public List<Phrase> statements() {
        return losses;
    }

    @Override
    public boolean keepsOriginal() {
        return survey.moves() && !survey.deletes();
    }

    @Override
    public Phrase subtitle() {
        return keepsOriginal() ? Phrase.of("transfer.keep.subtitle") : text("subtitle");
    }

    @Override
    public Remark result() {
        return keepsOriginal()
                ? new Remark(
                        Tone.CAUTION,
                        Phrase.of("transfer.left.takenOver", arguments().toArray()),
                        new Phrase.Joined(" ", survey.uncomparable()))
                : new Remark(Tone.OK, text("done"));
    }

    @Override
    public List<Remark> verdicts() {
        if (keepsOriginal()) {
            return List.of(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("transfer.verifies.keep"),
                            new Phrase.Joined(" ", survey.uncomparable())));
        }
        var key = survey.moves() ? "transfer.verifies.move" : "transfer.verifies.copy";
        var detail = key + (survey.comparesCopy() ? ".files" : ".detail");
        return List.of(new Remark(Tone.NEUTRAL, Phrase.of(key), Phrase.of(detail)));
    }

    @Override
    public List<Step> steps() {
        if (survey.swaps()) {
            return Stream.of(CopyRun.Stage.values())
                    .filter(stage -> stage.isPartOf(survey))
                    .map(stage -> stage.step(survey))
                    .toList();
        }
        return Stream.of(Stage.values())
                .filter(stage ->
                        switch (stage) {
                            case STOP, START -> survey.restarts();
                            case SEND, VERIFY -> true;
                            case SET_ASIDE -> survey.replaced().isPresent();
                            case DISCARD -> survey.replaced().isPresent() && survey.deletes();
                            case DELETE -> survey.deletes();
                        })
                .map(this::step)
                .toList();
    }

    Step step(Stage stage) {
        return switch (stage) {
            case SET_ASIDE ->
                    new Step(
                            survey.copyTitle(),
                            Phrase.of("transfer.back.rename"),
                            Phrase.of("transfer.back.rename.effect", asideTitle()),
                            "",
                            stage);
            case DISCARD ->
                    new Step(
                            asideTitle(),
                            Phrase.of("transfer.step.delete"),
                            Phrase.of("transfer.back.delete.effect"),
                            "",
                            stage);
            case STOP, SEND, VERIFY, START, DELETE -> commonStep(stage);
        };
    }

    private String asideTitle() {
        return survey.replaced().orElseThrow().asideTitle();
    }

    private Step commonStep(Stage stage) {
        var key = "transfer.step." + stage.name().toLowerCase(Locale.ROOT);
        var place = survey.place();
        return new Step(
                stage == Stage.STOP || stage == Stage.DELETE
                        ? survey.originalTitle()
                        : survey.copyTitle(),
                Phrase.of(key),
                Phrase.of(
                        key + (stage == Stage.VERIFY && survey.deletes() ? ".files" : ".effect"),
                        VolumeChange.place(place.pool(), place.member()),
                        survey.mode().title()),
                "",
                stage);
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        ClusterConnection target;
        try {
            target = survey.target().openForChange();
        } catch (FailedException unopened) {
            return Outcome.failed(
                    List.of(new Remark(Tone.DANGER, text("failed"), unopened.words())));
        }
        try (target) {
            if (survey.swaps()) {
                var run = new CopyRun(survey, context, target.api(), progress);
                Function<Step, Task> stages =
                        step -> attempt -> run.run((CopyRun.Stage) step.task(), attempt);
                return run.supervise(() -> runSteps(context, progress, stages));
            }
            var run =
                    new TransferRun(
                            survey,
                            context,
                            target.api(),
                            new SendProgress(progress, step(Stage.SEND)));
            Function<Step, Task> stages = step -> attempt -> run.run((Stage) step.task(), attempt);
            return run.supervise(() -> runSteps(context, progress, stages));
        }
    }
}
