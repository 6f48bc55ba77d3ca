package dev.pileus.model.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.MemberReport;
import dev.pileus.model.compare.Trait.Kind;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class HardwareTraitsTest {
    private static final Map<String, List<String>> FLAGS =
            Map.of(
                    "m1",
                    List.of("sse2", "avx2"),
                    "m2",
                    List.of("sse2"),
                    "m3",
                    List.of("sse2", "avx512f"));

    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").groups("m3", "new");

    @Test
    void comparesCpuFlagsWithinAGroupIfThereAreVirtualMachines() {
        assertThat(values(Kind.CPU_FLAGS)).containsOnly("unknown");

        scene.add(Guest.running("vm").vm());
        assertThat(values(Kind.CPU_FLAGS)).containsExactly("none", "avx2", "none");
    }

    @Test
    void ignoresTheFewKilobytesByWhichEqualComputersDiffer() {
        assertThat(values(Kind.MEMORY)).containsOnly(Long.toString(64L << 30));
    }

    private List<String> values(Kind kind) {
        var draft = new ClusterImageDraft(scene.image());
        draft.members(
                scene.image().members().stream().map(HardwareTraitsTest::withResources).toList());
        ClusterImage image = draft.image();
        var traits = HardwareTraits.of(image);
        return image.memberNames().stream()
                .map(name ->
                        traits.getOrDefault(name, MemberTraits.NONE)
                                .value(new Trait(kind))
                                .orElse("unknown"))
                .toList();
    }

    private static MemberImage withResources(MemberImage member) {
        var flags = FLAGS.getOrDefault(member.name(), List.of());
        var socket = Map.of("name", "EPYC", "cores", List.of(Map.of("flags", flags)));
        var resources =
                MemberReport.PackedJson.of(
                        Json.mapper()
                                .valueToTree(Map.of("cpu", Map.of("sockets", List.of(socket)))));
        var load =
                new MemberLoad(
                        OptionalDouble.empty(),
                        8,
                        0,
                        (64L << 30) - 4096L * flags.size(),
                        Optional.empty(),
                        Map.of(),
                        new MemberReport(Optional.empty(), Optional.of(resources), Map.of()));
        return new MemberImage(member.member(), Optional.of(load), List.of(), Optional.empty());
    }
}
