package dev.pileus.model.instances;

import static dev.pileus.model.change.PlanCase.planning;
import static dev.pileus.model.change.SampleImages.incus;
import static dev.pileus.model.change.SampleImages.lxd;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewInstance;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class InstanceRequestTest {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final InstanceKey DB = new InstanceKey("shop", "db");
    private static final ClusterImage INCUS = incus().stopped("m1", "web").image();
    private static final ClusterImage LXD = lxd().stopped("m1", "web").image();
    private static final ClusterImage DEPENDENT =
            incus().add(
                            Guest.stopped("web")
                                    .device(
                                            "a",
                                            "type=disk",
                                            "pool=fast",
                                            "source=data",
                                            "path=/a",
                                            "dependent=true")
                                    .device(
                                            "b",
                                            "type=disk",
                                            "pool=fast",
                                            "source=shared",
                                            "path=/b",
                                            "dependent=false")
                                    .device(
                                            "c",
                                            "type=disk",
                                            "pool=fast",
                                            "source=other",
                                            "path=/c"))
                    .image();

    private static NewInstance wanted(
            String type, InstanceSource source, @Nullable List<String> profiles) {
        return new NewInstance(
                "web", type, "", source, Map.of(), Map.of(), profiles, false, false, "", false);
    }

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(
                                new InstanceRequest.Create(
                                        "default",
                                        wanted(
                                                "",
                                                InstanceSource.image("alpine"),
                                                List.of("default", "gpu")),
                                        "@edge",
                                        true),
                                INCUS)
                        .remote("eu")
                        .steps("web | Create | @edge", "web | Start")
                        .commands("incus launch eu:alpine eu:web -p default -p gpu --target @edge")
                        .result("Created web and started it."),
                planning(
                                new InstanceRequest.Create(
                                        "shop",
                                        wanted(
                                                Instance.VIRTUAL_MACHINE,
                                                InstanceSource.published(
                                                        "debian/13", "https://images.example"),
                                                List.of()),
                                        "",
                                        false),
                                LXD)
                        .steps("web (shop) | Create")
                        .commands(
                                "lxc remote add images.example https://images.example --protocol=simplestreams",
                                "lxc init images.example:debian/13 web --no-profiles --vm --project shop")
                        .result("Created web (shop)."),
                planning(
                                new InstanceRequest.Create(
                                        "default",
                                        wanted("", InstanceSource.fingerprint("ab12"), null),
                                        "",
                                        false),
                                INCUS)
                        .steps("web | Create")
                        .commands("incus init ab12 web")
                        .result("Created web."),
                planning(
                                new InstanceRequest.Create(
                                        "default",
                                        wanted("", InstanceSource.copy("old", "default"), null),
                                        "m2",
                                        true),
                                INCUS)
                        .steps("web | Create | m2", "web | Start")
                        .commands("incus copy old web --target m2 && incus start web")
                        .result("Created web and started it."),
                planning(new InstanceRequest.Delete(List.of(WEB, DB)), INCUS)
                        .steps("web | Delete")
                        .commands("incus delete web")
                        .destructive()
                        .result("web is deleted."),
                planning(
                                new InstanceRequest.Delete(List.of(WEB)),
                                incus().running("m1", "web").image())
                        .steps("web | Delete | running: will be forced off")
                        .commands("incus delete web --force")
                        .destructive()
                        .acknowledgement("Force off the running instances and delete them")
                        .result("web is deleted."),
                planning(
                                new InstanceRequest.Delete(List.of(WEB)),
                                incus().add(
                                                Guest.stopped("web")
                                                        .with("security.protection.delete", "true"))
                                        .image())
                        .steps("web | Delete")
                        .commands("incus delete web")
                        .destructive()
                        .obstacles("web: protected against deletion."),
                planning(new InstanceRequest.Delete(List.of(WEB)), DEPENDENT)
                        .steps("web | Delete")
                        .commands("incus delete web")
                        .destructive()
                        .cautions(
                                "This dependent volume will be deleted together with web: fast/data.")
                        .result("web is deleted."),
                planning(new InstanceRequest.Rename(WEB, "www"), INCUS)
                        .remote("eu")
                        .steps("web | Rename | www")
                        .commands("incus move eu:web eu:www")
                        .result("Renamed web to www."),
                planning(new InstanceRequest.Snapshot(List.of(WEB, DB), "s1"), DEPENDENT)
                        .steps("web | Take snapshot | s1", "db (shop) | Take snapshot | s1")
                        .commands(
                                "incus snapshot create web s1",
                                "incus snapshot create db s1 --project shop")
                        .result("Took the snapshot “s1” of web, db (shop)."),
                planning(new InstanceRequest.Snapshot(List.of(DB), "--stateful"), LXD)
                        .steps("db (shop) | Take snapshot | --stateful")
                        .commands("lxc snapshot --project shop -- db --stateful")
                        .result("Took the snapshot “--stateful” of db (shop)."),
                planning(new InstanceRequest.Revert(WEB, "s1"), LXD)
                        .steps("web | Restore | s1")
                        .commands("lxc restore web s1")
                        .destructive()
                        .result("Restored web to the snapshot “s1”."),
                planning(new InstanceRequest.Revert(WEB, "s1"), DEPENDENT)
                        .steps("web | Restore | s1")
                        .commands("incus snapshot restore web s1")
                        .destructive()
                        .cautions(
                                "This dependent volume will also go back to “s1”, and later changes will be lost: fast/data.")
                        .result("Restored web to the snapshot “s1”."),
                planning(new InstanceRequest.DeleteSnapshot(WEB, "s1"), LXD)
                        .steps("web | Delete | s1")
                        .commands("lxc delete web/s1")
                        .destructive()
                        .result("The snapshot “s1” of web is deleted."),
                planning(new InstanceRequest.DeleteSnapshot(WEB, "s1"), DEPENDENT)
                        .steps("web | Delete | s1")
                        .commands("incus snapshot delete web s1")
                        .destructive()
                        .cautions(
                                "The snapshot “s1” of this dependent volume will be deleted too: fast/data.")
                        .result("The snapshot “s1” of web is deleted."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }
}
