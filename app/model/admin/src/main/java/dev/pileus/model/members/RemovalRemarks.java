package dev.pileus.model.members;

import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import dev.pileus.model.forecast.maintenance.RemovalObstacle;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Builds the obstacles that block a member's removal, and the warnings about what the removal
/// loses.
final class RemovalRemarks {
    private final RemovalForecast removal;
    private final CephRemovalPlan ceph;
    private final List<VolumeMove> volumes;

    RemovalRemarks(RemovalForecast removal, CephRemovalPlan ceph) {
        this.removal = removal;
        this.ceph = ceph;
        volumes = removal.data().volumes();
    }

    List<Remark> obstacles() {

        var obstacles = new ArrayList<Remark>();
        for (var obstacle : removal.obstacles()) {
            obstacles.add(CautionTexts.remark(obstacle));
        }
        removal.dependencies().forEach(dependency -> obstacles.add(dependency.remark()));
        obstacles.addAll(certainFailures());
        if (!removal.staying().isEmpty()) {
            obstacles.add(staying(removal.member(), removal.staying()));
        }
        var explained = removal.dependencies().stream().map(RemovalObstacle::subject).toList();
        var kept =
                volumes.stream()
                        .filter(volume ->
                                volume.target().isEmpty() && !explained.contains(volume.title()))
                        .toList();
        if (removal.answers() && !kept.isEmpty()) {
            obstacles.add(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of(
                                    "members.remove.volumes",
                                    kept.stream()
                                            .map(VolumeMove::title)
                                            .collect(Collectors.joining(", ")),
                                    kept.size(),
                                    removal.member()),
                            Phrase.of(
                                    kept.stream().allMatch(one -> one.volume().usedBy().isEmpty())
                                            ? "members.remove.volumes.unmoved"
                                            : "members.remove.volumes.used",
                                    kept.size())));
        }
        obstacles.addAll(ceph.obstacles());
        return obstacles;
    }

    /// Returns why the evacuation is certain to fail, which would end the removal halfway.
    private List<Remark> certainFailures() {
        return removal.evacuation().stream()
                .flatMap(forecast -> forecast.failures().stream())
                .filter(StartRisk::isCertain)
                .map(StartRisk::remark)
                .toList();
    }

    /// Returns the obstacle that names the instances left on a member.
    static Remark staying(String member, List<InstanceKey> instances) {
        return new Remark(
                Tone.DANGER,
                Phrase.of(
                        "members.remove.staying",
                        InstanceTexts.names(instances),
                        instances.size(),
                        member),
                Phrase.of("members.remove.staying.detail"));
    }

    /// Returns the warnings.
    ///
    /// @param losses the effects of a removal by force, whose grounds are warnings
    List<Remark> cautions(List<Effect> losses) {
        var cautions = new ArrayList<>(ceph.cautions());
        if (!removal.data().volumesKnown()) {
            cautions.add(Remark.caution("members.remove.volumes.unknown", removal.member()));
        }
        removal.votes().crowded().map(this::crowding).ifPresent(cautions::add);
        if (removal.answers()) {
            removal.evacuation()
                    .map(forecast ->
                            removal.staying().isEmpty()
                                    ? MaintenanceTexts.cautions(forecast)
                                    : forecast.failures().stream().map(StartRisk::remark).toList())
                    .ifPresent(cautions::addAll);
            cautions.removeAll(certainFailures());
            if (removal.isContact()) {
                cautions.add(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("members.remove.contact", removal.member()),
                                Phrase.of("members.remove.contact.detail")));
            }
            onlyCopies(removal).filter(_ -> !removal.isBlocked()).ifPresent(cautions::add);
        } else {
            Effect.cautions(losses).stream()
                    .filter(remark -> !cautions.contains(remark))
                    .forEach(cautions::add);

            if (!removal.data().imagesKnown()) {
                cautions.add(Remark.caution("members.forget.images.unknown"));
            }
        }
        return cautions;
    }

    private Remark crowding(String domain) {
        return new Remark(
                Tone.CAUTION,
                Phrase.of("members.remove.crowded", domain),
                Phrase.of("members.remove.crowded.detail"));
    }

    /// Returns a remark on the images stored only on this member; empty if there are none.
    static Optional<Remark> onlyCopies(RemovalForecast removal) {
        return name(
                removal.answers() ? Tone.NEUTRAL : Tone.DANGER,
                removal.answers() ? "members.remove.images" : "members.forget.images",
                removal.data().images());
    }

    /// Returns a remark that lists the given names; empty if there are none.
    static Optional<Remark> name(Tone tone, String sentence, List<String> things) {
        return things.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Remark(
                                tone,
                                Phrase.of(sentence, String.join(", ", things), things.size())));
    }
}
