package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.instances.move.ReplicaReadiness.Boot;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplicaConsequencesTest {
    private final Guest other =
            Guest.running("db2")
                    .on("m2")
                    .with(ApartRules.KEY, "db")
                    .with("user.pileus.readiness.command", "check");

    @Test
    void aPlanSavedWithoutAskingAppliesOnlyWhileAnotherReplicaIsReady() {
        var db2 = other.instance();
        var ready = new Boot(InstanceKey.of(db2), db2.location(), db2.lastUsedAt());
        var saved = consequences(Optional.empty());

        assertThat(consequences(Optional.of(Set.of(ready)))).isEqualTo(saved);
        assertThat(Consequences.missing(consequences(Optional.of(Set.of())), saved))
                .singleElement()
                .asString()
                .contains("replicas.unproven");
    }

    private List<SavedPlan.Consequence> consequences(Optional<Set<Boot>> passed) {
        var image =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .add(Guest.running("db1").with(ApartRules.KEY, "db"))
                        .add(other)
                        .image();
        var facts = PlanFacts.of(image, "").with(new ReplicaReadiness(Set.of()), passed);
        return Consequences.of(
                new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC),
                facts,
                Messages.symbolic());
    }
}
