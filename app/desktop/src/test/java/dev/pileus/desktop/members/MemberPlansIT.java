package dev.pileus.desktop.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Product;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StorageVolume;
import dev.pileus.cloud.removal.CephRemoval;
import dev.pileus.cloud.removal.RemovalCheck;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.change.PlanWindow;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.MemberData;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.members.CephRemovalPlan;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.members.RemovalPlan;
import dev.pileus.model.members.ServiceWarnings;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What the dialog says before a member is changed.
@ExtendWith(Desktop.class)
class MemberPlansIT {
    private static final StockCommands COMMANDS = new StockCommands(Product.INCUS, "");

    private final ClusterImage image = SampleCluster.image();
    private final PlanWindow window = new PlanWindow(image);

    @AfterEach
    void close() {
        window.close();
    }

    private void show(PlannedChange change) {
        window.open(change, Language.ENGLISH, Theme.LIGHT);
    }

    private PlannedChange evacuation(String member) {
        return MaintenancePlan.of(
                EvacuationForecast.of(image, member, EvacuationMode.AUTOMATIC), COMMANDS);
    }

    private RemovalPlan removal(String member, StorageVolume... volumes) {
        var plain =
                RemovalForecast.of(
                        image, member, Optional.of(Map.of("default", List.of(volumes))), "");
        var forecast =
                new RemovalForecast(
                        member,
                        plain.answers(),
                        plain.evacuation(),
                        plain.staying(),
                        plain.lost(),
                        plain.rescuable(),
                        new MemberData(plain.data().volumes(), true, List.of("debian/12"), true),
                        plain.isContact(),
                        plain.votes(),
                        plain.obstacles(),
                        plain.dependencies());
        return new RemovalPlan(
                forecast, COMMANDS, new CephRemovalPlan.None(), false, ServiceWarnings.NONE);
    }

    private static StorageVolume volume(String name, String location, String... users) {
        return new StorageVolume(
                Map.of(),
                "",
                name,
                StorageVolume.CUSTOM,
                List.of(users),
                location,
                StorageVolume.FILESYSTEM,
                "default",
                Instant.EPOCH);
    }

    @ParameterizedTest
    @EnumSource(Language.class)
    void anEvacuation(Language language) {
        window.open(evacuation("node3"), language, Theme.LIGHT);
        window.photograph("plan-" + language.name().toLowerCase(Locale.ROOT));
        assertThat(window.button("#plan-run").isDisabled()).isFalse();
    }

    @Test
    void anEvacuationWhoseInstancesWillNotStart() {
        var db =
                Map.of(
                        "name",
                        "db",
                        "project",
                        "default",
                        "location",
                        "node3",
                        "status_code",
                        StatusCode.RUNNING,
                        "expanded_config",
                        Map.of("security.protection.start", "true"));
        var faulty = SampleCluster.with(List.of(Json.mapper().convertValue(db, Instance.class)));
        show(
                MaintenancePlan.of(
                        EvacuationForecast.of(faulty, "node3", EvacuationMode.AUTOMATIC),
                        COMMANDS));
        window.photograph("plan-start-risks");
        assertThat(window.says("db stays stopped")).isTrue();
        assertThat(window.says("db may not run on node1")).isTrue();
    }

    @Test
    void anEvacuationThatCannotBegin() {
        window.open(evacuation("node6"), Language.ENGLISH, Theme.DARK);
        window.photograph("plan-obstacle-dark");
        assertThat(window.button("#plan-run").isDisabled()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(Language.class)
    void aRemoval(Language language) {
        window.open(removal("node5"), language, Theme.LIGHT);
        window.photograph("plan-remove-" + language.name().toLowerCase(Locale.ROOT));
        assertThat(window.button("#plan-run").isDisabled()).isFalse();
        assertThat(window.says("incus cluster evacuate node5\nincus cluster remove node5"))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(Language.class)
    void aRemovalFromCeph(Language language) {
        var check =
                new RemovalCheck(
                        List.of(), List.of(CephRemoval.Step.values()), List.of("node4"), 2);
        var ceph =
                new CephRemovalPlan.Checked(
                        "node5",
                        check,
                        _ -> {
                            throw new AssertionError("Showing a plan asks no service");
                        });
        window.open(
                RemovalPlan.of(
                        SampleCluster.withCeph()
                                .withInstances(
                                        List.of(SampleCluster.instance("web", "node5", true))),
                        "node5",
                        Optional.of(Map.of()),
                        COMMANDS,
                        ceph),
                language,
                Theme.LIGHT);
        window.photograph("plan-remove-ceph-" + language.code());
        assertThat(window.button("#plan-run").isDisabled()).isFalse();
        assertThat(window.says("incus cluster evacuate node5\npileus-engine cloud remove node5"))
                .isTrue();
    }

    @Test
    void aRemovalMovesVolumesWhereNoneOfTheirNameIs() {
        show(removal("node5", volume("data", "node5"), volume("data", "node4")));
        window.photograph("plan-remove-volume");
        assertThat(window.says("default/data")).isTrue();
        assertThat(window.says("move to node4")).isFalse();
        assertThat(window.button("#plan-run").isDisabled()).isFalse();
    }

    @Test
    void aRemovalThatAVolumeStandsInTheWayOf() {
        show(removal("node5", volume("data", "node5", "/1.0/instances/web-01")));
        assertThat(window.says("default/data would stay on node5")).isTrue();
        assertThat(window.button("#plan-run").isDisabled()).isTrue();
    }

    @Test
    void theRemovalOfADeadMember() {
        show(removal("node6", volume("data", "node6")));
        window.photograph("plan-forget");
        assertThat(window.says("default/data")).isTrue();
        assertThat(window.says("The 5 instances on node6 will be lost.")).isTrue();
        assertThat(window.says("The image debian/12 has no copy elsewhere.")).isTrue();
        assertThat(window.button("#plan-run").isDisabled()).isTrue();

        window.click("#plan-acknowledgement");

        assertThat(window.button("#plan-run").isDisabled()).isFalse();
    }

    /// Its instances are gone from there; whoever reads on has to know that it takes none.
    @Test
    void aRemovalThatBreaksOffAfterTheEvacuation() {
        var plan = removal("node5");
        var evacuation = Set.of(plan.steps().getFirst());
        assertThat(plan.leftBehind(evacuation).orElseThrow().headline())
                .isEqualTo(
                        new Phrase.Joined(
                                " ",
                                List.of(
                                        Phrase.of("members.remove.evacuated", "node5"),
                                        Phrase.of("members.remove.half", "node5"))));
        assertThat(plan.leftBehind(Set.of())).isEmpty();
    }

    @Test
    void aMoveThatStopsAnInstance() {
        show(
                InstanceMove.of(
                        image, List.of(new InstanceKey("default", "web-01")), "node4", COMMANDS));
        window.photograph("plan-move");
        assertThat(window.says("incus move web-01 --target node4")).isTrue();
    }
}
