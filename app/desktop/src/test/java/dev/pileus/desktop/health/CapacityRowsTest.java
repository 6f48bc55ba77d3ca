package dev.pileus.desktop.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.capacity.CapacityRow;
import dev.pileus.model.health.capacity.DomainCapacity;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CapacityRowsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private final ClusterImage idle = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").image();

    private static List<CapacityRow> rows(ClusterImage image) {
        return HealthChecks.evaluate(image, HealthSurvey.NONE, image.takenAt()).capacityRows();
    }

    private static List<CapacityLine> lines(ClusterImage image) {
        return CapacityLine.of(rows(image), image);
    }

    @Test
    void anOverloadIsNeitherCappedNorHealthy() {
        var load = new MemberLoad(OptionalDouble.of(25), 2, 1, 4, Optional.empty(), Map.of());
        var busy =
                new MemberImage(
                        idle.members().getFirst().member(),
                        Optional.of(load),
                        List.of(),
                        Optional.empty());
        var rows =
                rows(
                        new ClusterImage(
                                idle.takenAt(),
                                idle.link(),
                                idle.server(),
                                idle.cluster(),
                                List.of(busy),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                idle.definitions(),
                                Set.of(),
                                Observations.NONE));
        var fine =
                new HealthReport(
                        idle.takenAt(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        rows);

        assertThat(rows.getFirst().load()).hasValue(12.5);
        assertThat(HealthView.pill(fine).orElseThrow().text())
                .isEqualTo(Phrase.of("health.pill.overloaded", Phrase.verbatim("m1")));
        assertThat(HealthView.pill(fine).orElseThrow().tone()).isEqualTo(HealthView.tone(fine));
        assertThat(ENGLISH.text(HealthController.headline(fine)))
                .isEqualTo(
                        "High load right now: m1. The checks report no problem; they do not judge a passing load.");
    }

    @Test
    void anInstanceOnALocalPoolCanBeEvacuatedButStaysDownAfterAFailure() {
        var scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").running("m1", "web");
        List.of("m1", "m2", "m3").forEach(member -> scene.uses(member, 1, 1));

        var row = lines(scene.image()).getFirst();

        assertThat(ENGLISH.text(row.ifEvacuated().sentences())).startsWith("fits elsewhere");
        assertThat(ENGLISH.text(row.ifItFails().headline())).isEqualTo("1 instance stays down");
        assertThat(row.ifItFails().tone()).isEqualTo(Tone.CAUTION);

        scene.pool("remote", "ceph")
                .add(
                        Guest.running("db")
                                .on("m2")
                                .device("root", "type=disk", "path=/", "pool=remote"));
        assertThat(lines(scene.image()))
                .extracting(CapacityLine::stranded)
                .containsExactly(1, 0, 0);
    }

    @Test
    void aLocalVolumeKeepsAnInstanceOnSharedStorageDown() {
        var db = Guest.running("db").on("m2").device("root", "type=disk", "path=/", "pool=remote");
        var scene =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .pool("remote", "ceph")
                        .pool("fast", "dir");
        scene.add(db.device("data", "type=disk", "path=/data", "pool=fast", "source=data"));

        assertThat(ENGLISH.text(lines(scene.image()).get(1).ifItFails().headline()))
                .isEqualTo("1 instance stays down");
    }

    @Test
    void promisesNoFitForAnEmptyOrADeadMember() {
        var scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").silent("m3");

        assertThat(lines(scene.image()))
                .extracting(line -> ENGLISH.text(line.ifEvacuated().headline()))
                .containsExactly("nothing runs there", "nothing runs there", "does not answer");
        assertThat(lines(scene.image()))
                .extracting(line -> ENGLISH.text(line.ifItFails().headline()))
                .containsExactly("quorum lost", "quorum lost", "does not answer");
    }

    @Test
    void listsMembersIfThereAreNoFailureDomains() {
        assertThat(rows(idle))
                .extracting(CapacityRow::capacity)
                .noneMatch(one -> one.quorum() == Quorum.State.LOST)
                .extracting(DomainCapacity::domain)
                .containsExactly("m1", "m2", "m3");
    }
}
