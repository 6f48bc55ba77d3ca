package dev.pileus.model.backup.export;

import static dev.pileus.model.change.PlanCase.planning;

import dev.pileus.model.archives.ImportRequest;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.instances.schedules.ScheduleRequest;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ArchiveRequestTest {
    private static final Path FILE = Path.of("/backups/a.tar.xz");
    private static final Entity.Instance WEB = new Entity.Instance("default", "web");
    private static final Entity.Volume DATA = new Entity.Volume("fast", "shop", "data", "m2");
    private static final ClusterImage IMAGE =
            SampleImages.incus().stopped("m1", "web").silent("m3").image();

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(new ExportRequest(WEB, FILE, true, true), IMAGE)
                        .steps("web | Export with snapshots | /backups/a.tar.xz")
                        .commands("incus export web /backups/a.tar.xz --compression xz")
                        .acknowledgement("Replace the file /backups/a.tar.xz")
                        .destructive()
                        .result("Exported web to /backups/a.tar.xz."),
                planning(new ExportRequest(DATA, FILE, false, false), IMAGE)
                        .steps("data (shop) | Export without snapshots | /backups/a.tar.xz")
                        .commands(
                                "incus storage volume export fast data /backups/a.tar.xz --target m2 --volume-only --compression xz --project shop")
                        .result("Exported data (shop) to /backups/a.tar.xz."),
                planning(new ImportRequest.OfInstance(WEB, FILE, "fast", "m3"), IMAGE)
                        .steps(
                                "web | Import | fast · m3",
                                "web | Move, if it was created elsewhere | m3")
                        .commands(
                                "incus import /backups/a.tar.xz web --storage fast",
                                "incus move web --target m3")
                        .obstacles(
                                "The name “web” is already in use.",
                                "m3 is not online, and cannot take an import."),
                planning(new ImportRequest.OfVolume(DATA, FILE), IMAGE)
                        .steps("data (shop) | Import | fast · m2")
                        .commands(
                                "incus storage volume import fast /backups/a.tar.xz data --target m2 --project shop")
                        .result("Imported data (shop)."),
                planning(new ScheduleRequest(WEB, Map.of("snapshots.schedule", "0 2 * * *")), IMAGE)
                        .steps("web | Save | snapshots.schedule=0 2 * * *")
                        .commands("incus config set web 'snapshots.schedule=0 2 * * *'")
                        .cautions(
                                "Without an expiry, scheduled snapshots will never be deleted, and can fill the pool.")
                        .result("Saved the snapshot schedule of web."),
                planning(new ScheduleRequest(WEB, Map.of("security.privileged", "true")), IMAGE)
                        .steps("web | Save | security.privileged=true")
                        .commands("incus config set web security.privileged=true")
                        .obstacles(
                                "“security.privileged” is not a setting of this snapshot schedule."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void plansWhatTheStockClientWouldDo(PlanCase expected) {
        expected.check();
    }
}
