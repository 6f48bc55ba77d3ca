package dev.pileus.model.definitions;

import static dev.pileus.model.change.PlanCase.planning;
import static dev.pileus.model.change.SampleImages.incus;
import static dev.pileus.model.change.SampleImages.lxd;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DefinitionChangeTest {
    private static final Map<String, Map<String, String>> DISK =
            Map.of("m2", Map.of("source", "/dev/sdb"));

    private static PlanRequest pool(boolean corrects, String... wiped) {
        return new DefinitionChange.Define(
                new DefinitionRequest(
                        DefinitionRequest.Kind.POOL,
                        "",
                        "fast",
                        "zfs",
                        "",
                        Map.of(),
                        DISK,
                        corrects,
                        List.of(wiped)));
    }

    private static PlanRequest unreadOnM3() {
        return new DefinitionChange.Define(
                new DefinitionRequest(
                        DefinitionRequest.Kind.POOL,
                        "",
                        "fast",
                        "zfs",
                        "",
                        Map.of(),
                        DISK,
                        true,
                        List.of(),
                        List.of("m3")));
    }

    private static PlanRequest network(String type) {
        return new DefinitionChange.Define(
                new DefinitionRequest(
                        DefinitionRequest.Kind.NETWORK,
                        "shop",
                        "net",
                        type,
                        "",
                        Map.of("ipv6.address", "none"),
                        Map.of(),
                        false,
                        List.of()));
    }

    private static StoragePool fast(String status, List<String> usedBy, String... members) {
        return new StoragePool(Map.of(), "", "fast", "zfs", usedBy, status, List.of(members));
    }

    private static PlanRequest delete(Entity... entities) {
        return new DefinitionChange.Delete(List.of(entities));
    }

    private static ClusterImage shop(String usedBy) {
        return SampleImages.grouped(incus(), new Project("shop", "", Map.of(), List.of(usedBy)));
    }

    @Test
    void onlyAMemberWithSettingsOfItsOwnIsNotable() {
        var facts = PlanFacts.of(incus().image(), "");
        var plan = (StepPlan) Planner.plan(pool(false, "m2: /dev/sdb"), facts);

        assertThat(plan.steps())
                .filteredOn(plan::isNotable)
                .map(StepPlan.Step::subject)
                .containsExactly("m2", "fast");
    }

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(pool(false, "m2: /dev/sdb"), incus().image())
                        .steps(
                                "m1 | define on this member",
                                "m2 | define on this member | source=/dev/sdb",
                                "m3 | define on this member",
                                "fast | create on all members")
                        .commands(
                                "incus storage create fast zfs --target m1",
                                "incus storage create fast zfs source=/dev/sdb --target m2",
                                "incus storage create fast zfs --target m3",
                                "incus storage create fast zfs")
                        .destructive()
                        .acknowledgement("Erase everything on m2: /dev/sdb")
                        .result("Created the storage pool “fast”."),
                planning(
                                pool(true),
                                SampleImages.withPools(
                                        incus(), fast("Pending", List.of(), "m1", "m2")))
                        .steps(
                                "m3 | define on this member",
                                "m2 | correct the settings | source=/dev/sdb",
                                "fast | create on all members")
                        .commands(
                                "incus storage create fast zfs --target m3",
                                "incus storage set fast source=/dev/sdb --target m2",
                                "incus storage create fast zfs")
                        .result("Created the storage pool “fast”."),
                planning(
                                pool(false),
                                SampleImages.withPools(
                                        lxd().status("Offline", "m3"),
                                        fast("Pending", List.of(), "m1", "m2")))
                        .steps("m3 | define on this member")
                        .commands("lxc storage create fast zfs --target m3")
                        .cautions("m3: no answer.")
                        .result("“fast” is defined. Finish it when all members answer."),
                planning(
                                unreadOnM3(),
                                SampleImages.withPools(
                                        incus(), fast("Pending", List.of(), "m1", "m2", "m3")))
                        .steps(
                                "m2 | correct the settings | source=/dev/sdb",
                                "fast | create on all members")
                        .commands(
                                "incus storage set fast source=/dev/sdb --target m2",
                                "incus storage create fast zfs")
                        .obstacles("The pool’s settings on m3 could not be read."),
                planning(
                                unreadOnM3(),
                                SampleImages.withPools(
                                        incus().status("Offline", "m3"),
                                        fast("Pending", List.of(), "m1", "m2", "m3")))
                        .steps("m2 | correct the settings | source=/dev/sdb")
                        .commands("incus storage set fast source=/dev/sdb --target m2")
                        .cautions("m3: no answer.")
                        .result("“fast” is defined. Finish it when all members answer."),
                planning(network("ovn"), incus().image())
                        .steps("net | create on all members | ipv6.address=none")
                        .commands(
                                "incus network create net --type=ovn ipv6.address=none --project shop")
                        .result("Created the network “net”."),
                planning(new DefinitionChange.CreateProfile("shop", "-x", ""), incus().image())
                        .steps("-x | Create")
                        .commands("incus profile create --project shop -- -x")
                        .result(
                                "Created the profile “-x”. Edit its configuration in the inspector."),
                planning(
                                new DefinitionChange.CreateProject(
                                        "shop", "", Map.of("features.images", "false")),
                                incus().image())
                        .steps("shop | Create")
                        .commands("incus project create shop -c features.images=false")
                        .result("Created the project “shop”."),
                planning(
                                delete(
                                        new Entity.StoragePool("fast"),
                                        new Entity.StoragePool("gone")),
                                SampleImages.withPools(
                                        incus(), fast("Created", List.of("/1.0/images/ab12"))))
                        .steps("fast | delete the storage pool")
                        .commands("incus storage delete fast")
                        .destructive()
                        .result("fast is deleted."),
                planning(
                                delete(new Entity.StoragePool("fast")),
                                SampleImages.withPools(
                                        incus(), fast("Created", List.of("/1.0/instances/web"))))
                        .steps("fast | delete the storage pool")
                        .commands("incus storage delete fast")
                        .destructive()
                        .obstacles("fast is in use by 1 item."),
                planning(
                                delete(new Entity.Project("shop")),
                                shop("/1.0/profiles/default?project=shop"))
                        .steps("shop | delete the project")
                        .commands("incus project delete shop")
                        .destructive()
                        .result("shop is deleted."),
                planning(
                                delete(new Entity.Project("shop")),
                                shop("/1.0/profiles/default-gpu?project=shop"))
                        .steps("shop | delete the project")
                        .commands("incus project delete shop")
                        .destructive()
                        .obstacles("shop is in use by 1 item."),
                planning(
                                delete(
                                        new Entity.Network("default", "br0"),
                                        new Entity.Image("shop", "ab12"),
                                        new Entity.Profile("shop", "web")),
                                incus().image())
                        .steps(
                                "ab12 | delete the image | shop",
                                "br0 | delete the network | default",
                                "web | delete the profile | shop")
                        .commands(
                                "incus image delete ab12 --project shop",
                                "incus network delete br0",
                                "incus profile delete web --project shop")
                        .destructive()
                        .result("3 items are deleted."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }
}
