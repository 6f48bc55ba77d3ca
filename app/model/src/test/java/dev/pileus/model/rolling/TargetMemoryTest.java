package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.plan.Guest;
import dev.pileus.model.plan.Scene;
import dev.pileus.model.plan.Software;
import dev.pileus.model.rolling.RollingRequest.Job;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TargetMemoryTest {
    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3");

    @Test
    void warnsIfTheMemberWithTheFewestInstancesIsFull() {
        scene.add(machine("vm", 32)).running("m2", "large").running("m3", "a", "b", "c");

        assertThat(warning(2, 100))
                .contains(Phrase.of("plan.memory.overfull", Names.of(List.of("m2"))));
        assertThat(warning(100, 2)).isEmpty();
    }

    @Test
    void spreadsInstancesWithSeveralPossibleTargets() {
        IntStream.range(0, 10).forEach(i -> scene.add(machine("vm" + i, 4).in("p" + i % 2)));

        assertThat(warning(24, 24)).isEmpty();
        assertThat(warning(12, 100)).isPresent();
    }

    private static Guest machine(String name, int gib) {
        return Guest.running(name).vm().with("limits.memory", gib + "GiB");
    }

    private Optional<Phrase> warning(long freeOnM2, long freeOnM3) {
        var free = Map.of("m2", freeOnM2, "m3", freeOnM3);
        var bare = scene.image();
        var members =
                bare.members().stream()
                        .map(one -> loaded(one, free.getOrDefault(one.name(), 80L)))
                        .toList();
        var image =
                new ClusterImage(
                        bare.takenAt(),
                        bare.link(),
                        bare.server(),
                        bare.cluster(),
                        members,
                        bare.groups(),
                        bare.instances(),
                        bare.operations(),
                        bare.warnings(),
                        bare.certificates(),
                        bare.unread(),
                        bare.definitions(),
                        bare.pending());
        var leaving = List.of("m1");
        return CapacityRules.memory(image, FakeConsole.request(Job.REBOOT, leaving), leaving)
                .map(one -> one.remark().detail());
    }

    private static MemberImage loaded(MemberImage member, long freeGib) {
        var load =
                new MemberImage.MemberLoad(
                        OptionalDouble.of(1),
                        4,
                        (128 - freeGib) << 30,
                        128L << 30,
                        Optional.empty(),
                        Map.of());
        return new MemberImage(member.member(), Optional.of(load), List.of(), Optional.empty());
    }
}
