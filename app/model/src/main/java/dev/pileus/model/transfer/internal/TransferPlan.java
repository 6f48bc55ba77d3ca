package dev.pileus.model.transfer.internal;

import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.internal.DataIdentity;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.model.transfer.internal.TransferRun.Stage;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The plan of a transfer. The source's [PlanRunner] runs it, and the plan itself checks the marks
/// of the target.
///
/// @param losses the statements about data that the user must confirm
public record TransferPlan(
        TransferSurvey survey, List<Remark> obstacles, List<Remark> cautions, List<Phrase> losses)
        implements StepPlan {
    public TransferPlan {
        obstacles = List.copyOf(obstacles);
        cautions = List.copyOf(cautions);
        losses = List.copyOf(losses);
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
    public List<DataIdentity> destroys(ClusterImage image) {
        return survey.moves() ? List.of(DataIdentity.of(survey.instance())) : List.of();
    }

    /// Returns the confirmation that a target marked as production needs.
    public Optional<Phrase> production() {
        return Optional.of(survey.target())
                .filter(target -> target.mark().isProduction())
                .map(target -> Phrase.of("plan.production", target.name()));
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        var all = Stream.concat(production().stream(), losses.stream()).toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(new Phrase.Joined(" ", all));
    }

    @Override
    public List<Remark> verdicts() {
        return List.of(
                new Remark(
                        Tone.NEUTRAL,
                        Phrase.of(
                                survey.moves()
                                        ? "transfer.verifies.move"
                                        : "transfer.verifies.copy"),
                        Phrase.of("transfer.verifies.detail")));
    }

    @Override
    public List<Step> steps() {
        return Stream.of(Stage.values())
                .filter(stage ->
                        switch (stage) {
                            case STOP, START -> survey.restarts();
                            case SEND, VERIFY -> true;
                            case DELETE -> survey.moves();
                        })
                .map(this::step)
                .toList();
    }

    Step step(Stage stage) {
        var key = "transfer.step." + stage.name().toLowerCase(Locale.ROOT);
        var place = survey.place();
        return new Step(
                stage == Stage.STOP || stage == Stage.DELETE
                        ? survey.originalTitle()
                        : survey.copyTitle(),
                Phrase.of(key),
                Phrase.of(
                        key + ".effect",
                        VolumeChange.place(place.pool(), place.member()),
                        survey.mode().title()),
                "",
                stage);
    }

    @Override
    public String effectHead() {
        return "plan.details";
    }

    @Override
    public Phrase failure(Step step) {
        return text("failed");
    }

    @Override
    public Outcome run(PlanRunner.Permit permit, Progress progress) {
        ClusterConnection target;
        try {
            target = survey.target().opener().get();
        } catch (FailedException unopened) {
            return refused(unopened.words());
        }
        try (target) {
            // The source's runner has checked the acknowledgement, which includes `production()`.
            var consent = production().isPresent() ? Consent.NONE.onProduction() : Consent.NONE;
            if (!PlanRunner.of(target).refusals(consent).isEmpty()
                    || !survey.target().isServedBy(target.server())) {
                return refused(Phrase.of("transfer.changed", survey.target().name()));
            }
            var run =
                    new TransferRun(
                            survey,
                            permit.server(),
                            target.api(),
                            new SendProgress(progress, step(Stage.SEND)));
            return run.supervise(() -> StepPlan.super.run(permit, progress));
        }
    }

    private Outcome refused(Phrase reason) {
        return Outcome.failed(List.of(new Remark(Tone.DANGER, text("failed"), reason)));
    }
}
