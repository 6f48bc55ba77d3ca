package dev.pileus.desktop.members;

import dev.pileus.desktop.map.MapActions.DragForecast;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.RemovalPlan;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Summarizes a plan in one sentence, shown while a member's card is being dragged.
public final class Forecasts {
    private final Messages messages;

    public Forecasts(Messages messages) {
        this.messages = messages;
    }

    /// Gives the missing right, rolling maintenance or repair that forbids a request, if any.
    Optional<DragForecast> refusal(MemberRequest request, ClusterImage image) {
        return Planner.refusals(request.touches(PlanFacts.of(image, "")), image).stream()
                .findFirst()
                .map(why ->
                        new DragForecast(messages.text(why.headline()), "", Tone.DANGER, Map.of()));
    }

    /// Summarizes an evacuation and its effect on the quorum, or gives its first obstacle.
    public DragForecast evacuation(EvacuationForecast forecast) {

        if (!forecast.canRun()) {
            var why = CautionTexts.remark(forecast.obstacles().getFirst());
            return new DragForecast(messages.text(why.headline()), "", why.tone(), Map.of());
        }
        var quorum = QuorumTexts.of(forecast.member(), forecast.quorum());
        var verdict = startRisk(forecast).filter(_ -> quorum.tone() != Tone.DANGER).orElse(quorum);
        return new DragForecast(
                sentence(forecast),
                messages.text(verdict.headline()),
                verdict.tone(),
                forecast.arrivals());
    }

    /// Summarizes a restore, or gives its first obstacle.
    public DragForecast restore(RestoreForecast forecast) {

        if (!forecast.canRun()) {
            var why = CautionTexts.remark(forecast.obstacles().getFirst());
            return new DragForecast(messages.text(why.headline()), "", why.tone(), Map.of());
        }
        var risk = startRisk(forecast);
        return new DragForecast(
                messages.text(
                        "plan.drop.restore",
                        forecast.member(),
                        forecast.returning().size(),
                        forecast.starting().size()),
                risk.map(one -> messages.text(one.headline())).orElse(""),
                risk.map(Remark::tone).orElse(Tone.OK),
                Map.of());
    }

    /// Returns the surest failure of a copy or a start; unread figures are left to the dialog.
    private static Optional<Remark> startRisk(MaintenanceForecast forecast) {
        return forecast.failures().stream()
                .filter(risk -> risk.cause().likelihood() != StartRisk.Likelihood.UNREAD)
                .findFirst()
                .map(StartRisk::remark);
    }

    /// Summarizes a removal, or gives its first obstacle.
    DragForecast of(RemovalPlan plan) {
        var unasked = plan.ceph().obstacles();
        var obstacles = plan.obstacles().stream().filter(one -> !unasked.contains(one)).toList();
        if (!obstacles.isEmpty()) {
            return new DragForecast(
                    messages.text(obstacles.getFirst().headline()), "", Tone.DANGER, Map.of());
        }
        var verdict =
                unasked.isEmpty()
                        ? plan.verdicts().getFirst()
                        : Remark.caution("members.remove.ceph.later");
        var evacuation = plan.forecast().evacuation();
        var sentences = new ArrayList<Phrase>();
        sentences.add(plan.text("drop"));
        evacuation
                .map(this::arrows)
                .filter(targets -> !targets.isEmpty())
                .ifPresent(targets -> sentences.add(Phrase.verbatim("(" + targets + ")")));
        plan.onlyCopies().map(Remark::headline).ifPresent(sentences::add);

        return new DragForecast(
                messages.text(new Phrase.Joined(" ", sentences)),
                messages.text(verdict.headline()),
                verdict.tone(),
                evacuation
                        .<Map<String, Integer>>map(EvacuationForecast::arrivals)
                        .orElse(Map.of()));
    }

    private String sentence(EvacuationForecast forecast) {
        if (forecast.instances().isEmpty()) {
            return messages.text("plan.drop.empty", forecast.member());
        }
        var refusal = forecast.instances().stream().filter(Forecasts::endsEvacuation).findFirst();
        if (refusal.isPresent()) {
            return messages.text(
                    "placement.drop.fails", forecast.member(), refusal.get().key().title());
        }
        var nowhere =
                forecast.instances().stream()
                        .filter(one -> one.destination() instanceof Destination.NoMemberFits)
                        .count();

        var rest =
                nowhere > 0 ? messages.text("plan.drop.nowhere", nowhere) : interruptions(forecast);
        return messages.text(
                "plan.drop.evacuate", forecast.member(), moves(forecast.instances()), rest);
    }

    private String interruptions(EvacuationForecast forecast) {
        var impacts = forecast.instances().stream().map(InstanceForecast::meanwhile).toList();
        int restarted = Collections.frequency(impacts, UserImpact.RESTARTS);
        int stopped =
                Collections.frequency(impacts, UserImpact.STOPPED_UNTIL_RESTORE)
                        + Collections.frequency(impacts, UserImpact.STOPPED_BY_FAILURE);
        int unsure = Collections.frequency(impacts, UserImpact.NOT_PREDICTABLE);
        var parts = new ArrayList<String>();
        if (restarted > 0) {
            parts.add(messages.text("plan.drop.restarted", restarted));
        }
        if (unsure > 0) {
            parts.add(messages.text("plan.drop.mayStop", unsure));
        }
        if (stopped > 0 || parts.isEmpty()) {
            parts.add(messages.text("plan.drop.stopped", stopped));
        }
        return String.join(", ", parts);
    }

    private static boolean endsEvacuation(InstanceForecast one) {
        return one.destination() instanceof Destination.ScriptletFails;
    }

    private String moves(List<InstanceForecast> instances) {
        var targets = targets(instances);
        var parts = new ArrayList<String>();
        if (!targets.isEmpty()) {
            boolean unsure =
                    instances.stream()
                            .anyMatch(one -> one.destination() instanceof Destination.Probably);
            parts.add(
                    unsure
                            ? messages.text("placement.to.probably", arrows(targets))
                            : arrows(targets));
        }
        long unknown =
                instances.stream()
                        .filter(one -> one.destination().equals(Destination.unknownScripted()))
                        .count();
        if (unknown > 0) {
            parts.add(messages.text("plan.drop.arrow", unknown, messages.text("plan.to.unknown")));
        }
        long moving = unknown + targets.values().stream().mapToInt(Integer::intValue).sum();
        return moving == 0
                ? messages.text("plan.drop.noneMoves")
                : messages.text("plan.drop.moves", moving, String.join(", ", parts));
    }

    private static Map<String, Integer> targets(List<InstanceForecast> instances) {
        var targets = new TreeMap<String, Integer>();
        for (var instance : instances) {
            instance.destination().targets().stream()
                    .limit(1)
                    .forEach(member -> targets.merge(member, 1, Integer::sum));
        }
        return targets;
    }

    /// Returns the number of evacuated instances per target member, e.g. `2 → m1, 1 → m3`; empty
    /// when none moves.
    private String arrows(EvacuationForecast forecast) {
        return arrows(targets(forecast.instances()));
    }

    private String arrows(Map<String, Integer> targets) {
        return targets.entrySet().stream()
                .map(entry -> messages.text("plan.drop.arrow", entry.getValue(), entry.getKey()))
                .collect(Collectors.joining(", "));
    }
}
