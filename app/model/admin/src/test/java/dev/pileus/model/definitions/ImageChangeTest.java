package dev.pileus.model.definitions;

import static dev.pileus.model.change.PlanCase.planning;
import static dev.pileus.model.change.SampleImages.incus;
import static dev.pileus.model.change.SampleImages.lxd;

import dev.pileus.model.change.PlanCase;
import dev.pileus.model.cluster.Entity;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ImageChangeTest {
    private static final Entity.Image IMAGE = new Entity.Image("default", "ab12");

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(
                                new ImageChange.Upload(
                                        "shop",
                                        Path.of("meta.tar"),
                                        Optional.of(Path.of("root.img")),
                                        "own"),
                                incus().image())
                        .remote("eu")
                        .steps("meta.tar | Import | own")
                        .commands(
                                "incus image import meta.tar root.img --alias own eu: --project shop")
                        .result("Imported the image meta.tar."),
                planning(
                                new ImageChange.Download(
                                        "default", "https://images.example", "debian/13", true, ""),
                                lxd().image())
                        .steps("debian/13 | Import")
                        .commands(
                                "# images: https://images.example",
                                "lxc image copy images:debian/13 local: --vm")
                        .result("Imported the image debian/13."),
                planning(new ImageChange.Copy("default", "lab", "alpine", ""), incus().image())
                        .obstacles("“lab” was not found."),
                planning(new ImageChange.AddAlias(IMAGE, "-n"), incus().image())
                        .steps("-n | Add")
                        .commands("incus image alias create -- -n ab12")
                        .result("Added the alias “-n” to the image ab12."),
                planning(new ImageChange.RemoveAlias(IMAGE, "old"), incus().image())
                        .steps("old | Remove")
                        .commands("incus image alias delete old")
                        .result("Removed the alias “old”. The image stays."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }
}
