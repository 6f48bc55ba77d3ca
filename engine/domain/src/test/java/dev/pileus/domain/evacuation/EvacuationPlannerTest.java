package dev.pileus.domain.evacuation;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuatedInstances.DeviceMobility;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuatedInstances.EvacuatedInstance;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuationDecision;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuationStep;
import dev.pileus.domain.evacuation.EvacuationPlanner.InstanceEvacuationMode;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.Placement.PlacementCandidate.Scheduling;
import dev.pileus.domain.placement.Placement.PlacementNeeds;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvacuationPlannerTest {
    private static final long HERE = 1;

    /// Instances are written `[cluster.evacuate][:word…]`, with the words `down` and `fixed`; other
    /// members by how many instances they have, `x` for one that takes none.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // mode       | instances           | others | what becomes of them
                "''           | auto auto auto      | 0 0    | m2 m3 m2",
                "''           | auto auto auto      | 0 5    | m2 m2 m2",
                "''           | auto auto auto      | 1 0    | m3 m2 m3",
                "''           | auto auto           | x 9    | m3 m3",
                "''           | auto auto:down      | x x    | stranded left",
                "''           | auto:fixed auto     | 0 0    | stopped m2",
                "''           | auto:fixed:down     | 0 0    | left",
                "''           | auto:down           | 0 0    | m2",
                "''           | stop stop:down      | 0 0    | stopped left",
                "''           | stateful-stop       | 0 0    | stopped",
                "''           | force-stop          | 0 0    | killed",
                "''           | migrate:fixed       | 0 0    | m2",
                "''           | live-migrate        | 0 0    | m2",
                "auto         | stop migrate        | 0 0    | stopped m2",
                "stop         | migrate auto:down   | 0 0    | stopped left",
                "migrate      | stop auto:fixed     | 0 0    | m2 m3",
                "force-stop   | auto stop           | 0 0    | killed killed",
                "live-migrate | stop                | x x    | stranded"
            })
    void plans(String mode, String instances, String others, String expected) {
        var evacuated = new ArrayList<EvacuatedInstance>();
        for (var word : instances.split(" ", -1)) {
            evacuated.add(resident(evacuated.size(), word));
        }
        var plan =
                EvacuationPlanner.of(evacuated, members(others), InstanceEvacuationMode.of(mode));
        assertThat(plan).extracting(step -> step.instance().id()).isSorted();
        assertThat(plan.stream().map(EvacuationStep::decision).map(EvacuationPlannerTest::word))
                .containsExactly(expected.split(" ", -1));
    }

    @Test
    void refusesOtherModes() {
        assertRefused(
                400,
                "Invalid value \"dance\" (not one of [auto migrate live-migrate refresh-migrate stop stateful-stop force-stop])",
                () -> InstanceEvacuationMode.of("dance"));
    }

    @ParameterizedTest
    @CsvSource({
        "type=disk path=/ pool=local, true",
        "type=disk path=/data pool=local source=data, false",
        "type=disk path=/srv source=/srv, false",
        "type=nic network=br, true",
        "type=nic nictype=bridged parent=br, true",
        "type=nic nictype=bridged parent=eth0, false",
        "type=nic nictype=p2p, true",
        "type=gpu, false",
        "type=proxy, false",
        "type=none, true"
    })
    void knowsWhichDevicesAreEverywhere(String keys, boolean movable) {
        var device =
                List.of(keys.split(" ", -1)).stream()
                        .map(key -> key.split("=", 2))
                        .collect(Collectors.toMap(key -> key[0], key -> key[1]));
        assertThat(DeviceMobility.of(Map.of("d", device), Set.of("br"))).isEqualTo(movable);
    }

    private static String word(EvacuationDecision decision) {
        return switch (decision) {
            case EvacuationDecision.LeftAlone() -> "left";
            case EvacuationDecision.Stopped(var forced) -> forced ? "killed" : "stopped";
            case EvacuationDecision.Stranded() -> "stranded";
            case EvacuationDecision.Moved(var target) -> target.name();
        };
    }

    private static EvacuatedInstance resident(int number, String words) {
        var parts = List.of(words.split(":", -1));
        return new EvacuatedInstance(
                instance(number, Map.of(Instance.EVACUATE, parts.getFirst())),
                !parts.contains("down"),
                !parts.contains("fixed"),
                new PlacementNeeds(new PlacementTarget.Anywhere(), "", Set.of(), Set.of(HERE)));
    }

    private static StoredInstance instance(long id, Map<String, String> config) {
        return new StoredInstance(
                id,
                "default",
                "c" + id,
                HERE,
                "m1",
                Instance.CONTAINER,
                new InstanceUpdate("", config, Map.of(), false, List.of(), false, "", ""),
                config,
                Map.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                true,
                1);
    }

    /// The member that is evacuated would be the best of all.
    private static List<PlacementCandidate> members(String others) {
        var members = new ArrayList<>(List.of(member(HERE, 0, false)));
        for (var word : others.split(" ", -1)) {
            var taken = word.equals("x");
            members.add(member(members.size() + 1L, taken ? 0 : Integer.parseInt(word), !taken));
        }
        return members;
    }

    private static PlacementCandidate member(long id, int instances, boolean available) {
        return new PlacementCandidate(
                id, "m" + id, Set.of(), Scheduling.ALL, Set.of(), available, true, instances);
    }
}
