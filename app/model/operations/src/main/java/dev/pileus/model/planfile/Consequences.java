package dev.pileus.model.planfile;

import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.backup.restore.RestoreNamesakes;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.definitions.SnapshotTime;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.maintenance.ReplicaStops;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.instances.mover.MoveTexts;
import dev.pileus.model.planfile.SavedPlan.Consequence;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists what a plan of any kind does and warns of, in a form that can be compared later. Leaves
/// out what changes without changing the effect: the leader, reasons, totals and stock commands.
final class Consequences {
    private static final Messages SYMBOLS = Messages.symbolic();

    /// The symbol of a probable target, without the member.
    private static final String PROBABLY =
            SYMBOLS.text(InstanceTexts.destination("", new Destination.Probably("")))
                    .replace("[]", "");

    /// Matches a remark's tone and the glyph after it, which only repeats the tone.
    private static final Pattern GLYPH =
            Pattern.compile("^((?:ok|neutral|caution|danger): )\\p{S}+ ");

    private Consequences() {}

    static List<Consequence> of(PlanRequest request, PlanFacts facts, Messages messages) {
        return list(
                Planner.plan(request, facts.at(withoutUsage(facts.image()))),
                request,
                facts,
                messages);
    }

    /// Returns whether a file holds the write of a configuration without its effect on instances,
    /// as earlier releases saved it.
    static boolean areOfPlainWrite(SavedPlan file, PlanFacts facts) {
        if (!(file.request() instanceof ConfigChange change)) {
            return false;
        }
        var plain = list(plainWrite(change, facts), change, facts, SYMBOLS);
        return plain.size() == file.consequences().size()
                && missing(plain, file.consequences()).isEmpty();
    }

    static PlannedChange plainWrite(ConfigChange change, PlanFacts facts) {
        return Planner.guard(change.plainWrite(), change.touches(facts), facts.image());
    }

    private static List<Consequence> list(
            PlannedChange plan, PlanRequest request, PlanFacts facts, Messages messages) {

        var symbols = plan.sheet(SYMBOLS);
        var texts = plan.sheet(messages);
        var all = new ArrayList<Consequence>();
        for (int index = 0; index < symbols.rows().size(); index++) {
            all.add(
                    new Consequence(
                            "step: " + withoutMethod(row(symbols.rows().get(index))),
                            row(texts.rows().get(index))));
        }
        symbols.verdicts()
                .forEach(verdict -> all.add(remark(QuorumTexts.withoutLeader(verdict), messages)));
        warnings(plan, symbols).map(one -> remark(one, messages)).distinct().forEach(all::add);
        plan.acknowledgement()
                .ifPresent(statement ->
                        all.add(
                                new Consequence(
                                        "confirm: " + SYMBOLS.text(statement),
                                        messages.text(statement))));
        facts.image().instancesOf(request.subject()).stream()
                .forEach(one -> all.addAll(identity(request, one, messages)));
        request.subject().all().stream()
                .filter(Entity.Volume.class::isInstance)
                .map(Entity.Volume.class::cast)
                .flatMap(volume -> VolumeListing.find(volume, facts).stream())
                .forEach(volume -> all.add(identity(volume, messages)));
        for (var need : request.needs(facts.image())) {
            if (need instanceof SnapshotTime time) {
                facts.find(time)
                        .orElse(Optional.empty())
                        .ifPresent(taken -> all.add(identity(time, taken, messages)));
            }
        }
        for (var identity : plan.identities()) {
            all.add(
                    new Consequence(
                            "identity: " + identity,
                            messages.text("planfile.fact.identity", identity)));
        }
        return all;
    }

    /// Returns the consequences in `wanted` that `present` lacks, regardless of their order.
    static List<Consequence> missing(List<Consequence> wanted, List<Consequence> present) {
        var counts = new HashMap<String, Integer>();
        present.forEach(one -> counts.merge(withoutGlyph(one), 1, Integer::sum));
        var missing = new ArrayList<Consequence>();
        for (var one : wanted) {
            if (counts.merge(withoutGlyph(one), -1, Integer::sum) < 0) {
                missing.add(one);
            }
        }
        return missing;
    }

    private static String withoutGlyph(Consequence consequence) {
        return GLYPH.matcher(consequence.fact()).replaceFirst("$1");
    }

    /// Drops the instances' resource usage, which only the GUI reads and which only refines
    /// estimates, so that it cannot make two plans differ.
    private static ClusterImage withoutUsage(ClusterImage image) {
        return image.instances().stream().allMatch(one -> one.state() == null)
                ? image
                : image.withInstances(
                        image.instances().stream().map(one -> one.withState(null)).toList());
    }

    /// Omits that replicas were not asked: `pileus plan` cannot ask them, and `pileus apply` does.
    /// Omits the shutdown limits, which earlier releases did not save and each stop reads anew.
    /// Omits the notes on moves, which warn of nothing. Omits the advice on namesakes in a restore
    /// or a transfer, which they did not save either.
    private static Stream<Remark> warnings(PlannedChange plan, PlanSheet sheet) {
        return Stream.of(sheet.remarks(), plan.obstacles(), plan.cautions())
                .flatMap(List::stream)
                .filter(one -> !ReplicaStops.isUnasked(one))
                .filter(remark -> !ShutdownLimit.isNamedBy(remark) && !MoveTexts.isNote(remark))
                .filter(remark -> !RestoreNamesakes.isAdvice(remark));
    }

    private static Consequence remark(Remark remark, Messages messages) {
        return new Consequence(
                remark.tone().name().toLowerCase(Locale.ROOT)
                        + ": "
                        + SYMBOLS.text(remark.sentences()),
                messages.text(remark.sentences()));
    }

    private static String row(PlanSheet.Row row) {
        return row.saved().stream()
                .map(Consequences::withoutGuess)
                .filter(cell -> !cell.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    /// Counts every restart for a move as the same, since its method is final only when it begins.
    private static String withoutMethod(String row) {
        return row.replace("move.down.copy", "plan.meanwhile.restarts")
                .replace("members.move.manner.briefly", "members.move.manner.restarts");
    }

    /// Removes the placement scriptlet's probable target member from a plan row before the saved
    /// and the recomputed plan are compared, since it changes with load and free memory.
    private static String withoutGuess(String place) {
        return place.startsWith(PROBABLY + "[") ? PROBABLY : place;
    }

    /// Returns an instance's creation time and, for a restart, its last start time, so that a saved
    /// plan does not match a recreated or already restarted instance.
    private static List<Consequence> identity(
            PlanRequest request, Instance instance, Messages messages) {
        var created = moment("planfile.fact.created", instance, instance.createdAt(), messages);
        return request instanceof InstanceRequest.ChangePower change
                        && change.power() == PowerChange.Power.RESTART
                ? List.of(
                        created,
                        moment("planfile.fact.started", instance, instance.lastUsedAt(), messages))
                : List.of(created);
    }

    /// Returns a volume's creation time, where the server reports it, so that a saved plan does not
    /// match a later volume of the same name.
    private static Consequence identity(StorageVolume volume, Messages messages) {
        var key = "planfile.fact.volume";
        return new Consequence(
                "volume: " + SYMBOLS.text(key, volume.name(), volume.createdAt()),
                messages.text(
                        Phrase.of(key, volume.name(), new Phrase.FullMoment(volume.createdAt()))));
    }

    private static Consequence identity(SnapshotTime need, Instant taken, Messages messages) {
        var key = "planfile.fact.snapshot";
        return new Consequence(
                "snapshot: " + SYMBOLS.text(key, need.snapshot(), taken),
                messages.text(Phrase.of(key, need.snapshot(), new Phrase.FullMoment(taken))));
    }

    private static Consequence moment(
            String key, Instance instance, Instant at, Messages messages) {
        var name = InstanceKey.of(instance).title();
        return new Consequence(
                "instance: " + SYMBOLS.text(key, name, at),
                messages.text(Phrase.of(key, name, new Phrase.FullMoment(at))));
    }
}
