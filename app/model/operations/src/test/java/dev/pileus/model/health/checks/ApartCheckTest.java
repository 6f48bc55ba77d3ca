package dev.pileus.model.health.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.health.HealthScene;
import org.junit.jupiter.api.Test;

class ApartCheckTest {
    private static final String CODE = "APART";

    private final HealthScene cluster = HealthScene.ofThree();

    @Test
    void namesTheReplicasThatShareAMember() {
        cluster.extensions.add("instances_scriptlet_get_instances");
        replicas("m1", "m2");
        assertThat(cluster.outcome(CODE)).isEqualTo("passed");

        cluster.scene.add(Guest.stopped("spare").with(ApartRules.KEY, "db"));
        assertThat(cluster.outcome(CODE)).isEqualTo("warning db@m1");
        assertThat(message()).contains("db0, spare share the member m1", "example scriptlet");

        cluster.scene.config(
                ScriptletSetup.KEY, "def instance_placement(request, candidate_members):\n  pass");
        assertThat(message()).contains("your placement scriptlet").doesNotContain("example");
    }

    @Test
    void namesASharedDomain() {
        replicas("m1", "m2");
        cluster.scene.member("m3", "failure_domain", "b");

        assertThat(cluster.outcome(CODE)).isEqualTo("warning db@domain:default");
    }

    @Test
    void moreReplicasThanMembersAreANote() {
        replicas("m1", "m1", "m2", "m3");

        assertThat(cluster.outcome(CODE)).isEqualTo("note db@m1");
    }

    @Test
    void anUnreadGroupDoesNotPass() {
        cluster.scene.add(Guest.running("a").with(PlacementGroups.KEY, "g"));

        assertThat(cluster.outcome(CODE)).isEqualTo("unchecked");
    }

    @Test
    void unreadInstancesDoNotPass() {
        cluster.scene.unread(Part.INSTANCES, "timeout");

        assertThat(cluster.outcome(CODE)).isEqualTo("unchecked");
    }

    private String message() {
        return cluster.report(HealthScene.NOW).findings().stream()
                .filter(one -> one.code().name().equals(CODE))
                .map(one -> HealthScene.said(one.message()))
                .findFirst()
                .orElseThrow();
    }

    private void replicas(String... members) {
        for (int i = 0; i < members.length; i++) {
            cluster.scene.add(Guest.running("db" + i).on(members[i]).with(ApartRules.KEY, "db"));
        }
    }
}
