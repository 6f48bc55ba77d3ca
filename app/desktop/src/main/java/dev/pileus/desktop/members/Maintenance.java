package dev.pileus.desktop.members;

import dev.pileus.desktop.activity.WorkTexts;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.map.MapActions.DragForecast;
import dev.pileus.desktop.map.MapActions.TrayProgress;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.operations.OperationBoard;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.operations.RunningOperation;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Evacuates and restores members. For the FX thread.
public final class Maintenance {
    private final ClusterContext context;
    private final OperationBoard operations;

    public Maintenance(ClusterContext context, OperationBoard operations) {
        this.context = context;
        this.operations = operations;
        var subscription = operations.subscribe(_ -> FxThread.run(this::tellProgress));
        context.lifetime().atEnd(subscription::close);
    }

    void evacuate(List<String> members) {
        var modes =
                EvacuationForecast.modesOf(context.image()).stream()
                        .map(mode ->
                                new Proposal.Variant(
                                        modeTitle(mode),
                                        MemberRequest.evacuation(members, mode, List.of())));
        context.plans()
                .propose(
                        Proposal.of(modes.toList())
                                .undoneBy(Phrase.of("plan.restore"), () -> restore(members)));
    }

    void restore(List<String> members) {
        restore(mode -> MemberRequest.restore(members, mode));
    }

    /// Shows the plan for restoring an evacuated member, with a choice of restore modes.
    ///
    /// @param domain the member's new failure domain; empty to keep the current one
    void restore(String member, String domain) {
        restore(mode -> new MemberRequest.Restore(member, mode, domain));
    }

    private void restore(Function<RestoreMode, MemberRequest> request) {
        var modes =
                RestoreForecast.modesOf(context.image()).stream()
                        .map(mode -> new Proposal.Variant(modeTitle(mode), request.apply(mode)));
        context.plans().propose(Proposal.of(modes.toList()));
    }

    private static Phrase modeTitle(Enum<?> mode) {
        return Phrase.of("plan.mode." + InstanceTexts.word(mode));
    }

    /// Returns a task that previews a member's evacuation from the current cluster state; it may
    /// run on any thread.
    Supplier<DragForecast> evacuationForecast(String member) {
        var forecasts = forecasts();
        var image = context.image();
        return () ->
                forecasts
                        .refusal(
                                new MemberRequest.Evacuate(member, EvacuationMode.AUTOMATIC), image)
                        .orElseGet(() ->
                                forecasts.evacuation(
                                        EvacuationForecast.of(
                                                image,
                                                member,
                                                EvacuationMode.AUTOMATIC,
                                                context.remote())));
    }

    /// Returns a task that previews a member's removal, assuming that it has no custom volumes; it
    /// may run on any thread.
    Supplier<DragForecast> removalForecast(String member) {
        var forecasts = forecasts();
        var image = context.image();
        var facts = context.facts(image);
        var request = new MemberRequest.Remove(member);
        return () ->
                forecasts
                        .refusal(request, image)
                        .orElseGet(() -> forecasts.of(request.preview(facts)));
    }

    void forecastInBackground(Supplier<DragForecast> forecast, Consumer<DragForecast> receiver) {
        context.tasks()
                .<DragForecast>start(
                        "forecast a drop",
                        context.lifetime(),
                        forecast::get,
                        receiver,
                        context::report);
    }

    DragForecast restoreForecast(String member) {
        return forecasts()
                .refusal(
                        new MemberRequest.Restore(member, RestoreMode.EVERYTHING, ""),
                        context.image())
                .orElseGet(() -> forecasts().restore(returning(member, RestoreMode.EVERYTHING)));
    }

    private Forecasts forecasts() {
        return new Forecasts(context.shell().messages().get());
    }

    private RestoreForecast returning(String member, RestoreMode mode) {
        return RestoreForecast.of(context.image(), member, mode, context.remote());
    }

    /// Returns the progress of running evacuations and restores, by member name.
    Map<String, TrayProgress> underway() {
        var underway = new HashMap<String, TrayProgress>();
        for (var row : operations.operations()) {
            if (!row.stage().isOver()) {
                memberOf(row.work()).ifPresent(member -> underway.put(member, progress(row)));
            }
        }
        return underway;
    }

    private void tellProgress() {
        for (var row : operations.operations()) {
            memberOf(row.work())
                    .ifPresent(member ->
                            context.plans()
                                    .tell(
                                            new Entity.Member(member),
                                            WorkTexts.detail(row.progress()),
                                            row.progress().share().orElse(-1)));
        }
    }

    private TrayProgress progress(RunningOperation row) {
        var messages = context.shell().messages().get();
        var title = messages.text(WorkTexts.title(row.work()));
        var text =
                row.progress()
                        .count()
                        .map(count ->
                                messages.text(
                                        "plan.underway.count", title, count.done(), count.all()))
                        .orElse(title);
        return new TrayProgress(row.progress().share().orElse(-1), text);
    }

    private static Optional<String> memberOf(OperationWork work) {
        return switch (work) {
            case OperationWork.Evacuating(var member) -> Optional.of(member);
            case OperationWork.Restoring(var member) -> Optional.of(member);
            case OperationWork.Healing(),
                    OperationWork.OnInstance(var _, var _),
                    OperationWork.Other(var _) ->
                    Optional.empty();
        };
    }
}
