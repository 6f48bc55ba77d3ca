package dev.pileus.model.definitions.warnings;

import static dev.pileus.model.change.PlanCase.planning;

import dev.pileus.api.Warning;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.warnings.WarningChange.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WarningRequestTest {
    private static final List<String> ALL = List.of("a1", "b2", "c3", "gone");

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(new WarningRequest(Kind.ACKNOWLEDGE, ALL), image())
                        .steps("Clock | Acknowledge | m1")
                        .commands("incus warning acknowledge a1")
                        .result("Acknowledged 1 warning."),
                planning(new WarningRequest(Kind.DELETE, List.of("c3")), image())
                        .steps("Offline | Delete | m1")
                        .commands("incus warning delete c3")
                        .result("Deleted 1 warning."),
                planning(new WarningRequest(Kind.DELETE, ALL), image())
                        .steps(
                                "Clock | Delete | m1",
                                "Network | Delete | m1",
                                "Offline | Delete | m1")
                        .commands(
                                "incus warning delete a1",
                                "incus warning delete b2",
                                "incus warning delete c3")
                        .cautions("The cause may still be there.")
                        .result("Deleted 3 warnings."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }

    private static ClusterImage image() {
        var image = SampleImages.incus().image();
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                image.members(),
                image.groups(),
                image.instances(),
                image.operations(),
                List.of(
                        warning("c3", "Offline", "resolved"),
                        warning("a1", "Clock", "new"),
                        warning("b2", "Network", "acknowledged")),
                image.certificates(),
                image.unread(),
                image.definitions(),
                Set.of(),
                image.observations());
    }

    private static Warning warning(String uuid, String type, String status) {
        return new Warning(
                uuid, type, status, "low", "m1", "", "", 1, Instant.EPOCH, Instant.EPOCH, "");
    }
}
