package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ServerCalls.Permission;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.state.RunProgress.Stage;
import dev.pileus.model.forecast.MarkedImages;
import dev.pileus.model.transfer.TransferFacts;
import dev.pileus.model.transfer.TransferOptions.Kind;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Shows that the guards cover the cluster that receives a transfer, too.
class TransferGuardsTest {
    private static final List<String> ON_INSTANCE =
            List.of("can_edit", "can_delete", "can_update_state", "can_manage_backups");

    @TempDir Path folder;

    @Test
    void refusesOnlyTheTargetsMemberThatReceivesTheCopy() {
        assertThat(move(DataSamples.source(), held("m3"))).isInstanceOf(RefusedPlan.class);
        assertThat(move(DataSamples.source(), held("m2")).obstacles()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"can_edit", "can_delete", "can_update_state", "can_manage_backups"})
    void refusesAMoveWithoutARightOnTheOriginal(String lacking) {
        assertThat(move(granting(DataSamples.source(), ""), DataSamples.target()).obstacles())
                .isEmpty();
        assertThat(move(granting(DataSamples.source(), lacking), DataSamples.target()))
                .isInstanceOf(RefusedPlan.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "can_create_instances",
                "can_edit",
                "can_update_state",
                "can_manage_backups"
            })
    void refusesAMoveWithoutARightOnTheCopy(String lacking) {
        assertThat(move(DataSamples.source(), granting(DataSamples.target(), "")))
                .isNotInstanceOf(RefusedPlan.class);
        assertThat(move(DataSamples.source(), granting(DataSamples.target(), lacking)))
                .isInstanceOf(RefusedPlan.class);
    }

    private PlannedChange move(ClusterImage source, ClusterImage target) {
        var request = DataSamples.transfer(Kind.MOVE, folder);
        return Planner.plan(request, TransferFacts.of(request, source, target));
    }

    private static ClusterImage held(String member) {
        var image = DataSamples.target();
        var turn = MarkedImages.turn(Stage.REBOOT, member, false, image.takenAt());
        return MarkedImages.locked(image, turn.config());
    }

    private static ClusterImage granting(ClusterImage image, String lacking) {
        var granted = new HashSet<Permission>();
        granted.add(new Permission("project", "/1.0/projects/default", "can_create_instances"));
        ON_INSTANCE.forEach(one ->
                granted.add(new Permission("instance", "/1.0/instances/web?project=default", one)));
        granted.removeIf(one -> one.entitlement().equals(lacking));
        return image.withObservation(IdentityView.granting(granted));
    }
}
