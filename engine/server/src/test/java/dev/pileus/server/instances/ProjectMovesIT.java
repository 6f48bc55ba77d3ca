package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.StockClients;
import dev.pileus.testkit.StockHome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Moves between two projects that are restricted to different cluster groups.
@RealPileus
@RealContainers
@StockClients
class ProjectMovesIT {
    private static final String SCRIPTLET =
            """
            def instance_placement(request, candidate_members):
                set_target(candidate_members[0].server_name)
            """;

    @TempDir private Path folder;
    private final PileusCluster cluster;

    ProjectMovesIT(PileusCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeEach
    void createProjects() {
        createProject("one", "m1");
        createProject("two", "m2");
        admin("create --empty c -s default --project one --target @one");
    }

    @AfterEach
    void removeGroupsAndScriptlet() {
        admin("config unset instances.placement.scriptlet");
        admin("cluster group remove m1 one");
        admin("cluster group remove m2 two");
    }

    @Test
    void placesAnewForAClientThatMayNotChooseTargets() {
        tenant(
                "remote add r "
                        + admin("config trust add tenant -q --restricted --projects one,two")
                        + " --project one");

        assertThatThrownBy(
                        () -> tenant("move r:c r:c --project one --target-project two --target m2"))
                .hasMessageContaining("doesn't allow cluster member targeting");
        tenant("move r:c r:c --project one --target-project two");
        assertThat(locations()).containsExactly("two,c,m2");
        assertThat(admin("config get c volatile.cluster.group --project two")).isEmpty();

        cluster.client("config", "set", "instances.placement.scriptlet=" + SCRIPTLET);
        tenant("move r:c r:c --project two --target-project one");
        tenant("copy r:c r:d --project one --target-project two");
        assertThat(locations()).containsExactlyInAnyOrder("one,c,m1", "two,d,m2");
    }

    @Test
    void changesNothingWithoutAnEligibleMember() {
        assertThatThrownBy(() -> admin("move c --project one --target-project two --target m1"))
                .hasMessageContaining("may not be used in that project");
        admin("cluster evacuate m2 --force");
        assertThatThrownBy(() -> admin("move c --project one --target-project two"))
                .hasMessageContaining("Couldn't find a cluster member");

        assertThat(locations()).containsExactly("one,c,m1");
    }

    private void createProject(String name, String member) {
        admin("cluster group create " + name);
        admin("cluster group add %s %s".formatted(member, name));
        admin(
                "project create %s -c restricted=true -c restricted.cluster.groups=%s"
                        .formatted(name, name));
    }

    private List<String> locations() {
        return admin("list --all-projects -f csv -c enL").lines().toList();
    }

    private String admin(String line) {
        return cluster.client(line.split(" "));
    }

    private void tenant(String line) {
        new StockHome(folder, folder).incus(line.split(" ")).output();
    }
}
