package dev.pileus.desktop.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ServerCalls.Permission;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

class ActionRightsTest {
    private static final Entity WEB = new Entity.Instance("blue", "web");

    private final Actions actions = new Actions();
    private final List<Subject> performed = new ArrayList<>();
    private final List<Phrase> reasons = new ArrayList<>();
    private final Action plain =
            Action.of(
                    "new", Phrase.verbatim("New"), MaterialDesignP.PLUS, _ -> true, performed::add);

    ActionRightsTest() {
        var user =
                IdentityView.granting(
                        Set.of(
                                new Permission(
                                        "instance", "/1.0/instances/web?project=blue", "user")));
        actions.checkRightsIn(() -> ClusterImage.nothing().withObservation(user));
        actions.whenHindered(reasons::add);
    }

    @Test
    void anActionThatDeclaresNothingEditsOrDeletesItsSubject() {
        run(plain, WEB);
        run(plain.dangerous(), WEB);

        assertThat(performed).isEmpty();
        assertThat(reasons)
                .containsExactly(
                        Phrase.of("plan.rights.entity", "can_edit", "web"),
                        Phrase.of("plan.rights.entity", "can_delete", "web"));
    }

    @Test
    void runsWhatIsGrantedOrChangesNothingInTheCluster() {
        run(plain.needs(Right.EXEC), WEB);
        run(plain.in(Action.Section.OPEN), WEB);
        run(plain, new Entity.Console());

        assertThat(performed).hasSize(3);
    }

    @Test
    void aCreationIsCheckedOnWhatItCreates() {
        run(plain.needs(Right.CREATE, _ -> new Entity.Instance("", "")), new Entity.Console());

        assertThat(reasons)
                .containsExactly(Phrase.of("plan.rights.anyProject", "can_create_instances"));
    }

    private void run(Action action, Subject subject) {
        var registered = new Lifetime();
        actions.add(action, registered);
        actions.run(action.id(), subject);
        registered.close();
    }
}
