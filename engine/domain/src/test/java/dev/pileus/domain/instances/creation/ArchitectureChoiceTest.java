package dev.pileus.domain.instances.creation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.Placement.PlacementCandidate.Scheduling;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchitectureChoiceTest {
    private static final List<PlacementCandidate> MEMBERS =
            List.of(
                    member("intel", "amd64", true, 5),
                    member("pi", "armhf", true, 2),
                    member("power", "ppc64el", false, 0),
                    member("new", "", true, 0));

    @ParameterizedTest
    @CsvSource({
        "'',        '',      armv7l x86_64 armv6l i686",
        "'',        x86_64,  x86_64 armv7l armv6l i686",
        "'',        ppc64le, armv7l x86_64 armv6l i686",
        "intel,     '',      x86_64 i686",
        "intel,     i686,    i686 x86_64",
        "pi,        x86_64,  armv7l armv6l",
        "@of-intel, '',      x86_64 i686",
        "power,     '',      ''",
        "new,       '',      ''",
    })
    void ranksWhatTheEligibleMembersRun(String target, String preferred, String expected) {
        var ranked =
                ArchitectureChoice.rank(MEMBERS, PlacementTarget.of(target), Set.of(), preferred);
        assertThat(String.join(" ", ranked)).isEqualTo(expected);
    }

    @Test
    void keepsToTheGroupsOfTheProject() {
        assertThat(ArchitectureChoice.rank(MEMBERS, PlacementTarget.of(""), Set.of("of-intel"), ""))
                .containsExactly("x86_64", "i686");
    }

    private static PlacementCandidate member(
            String name, String architecture, boolean online, int instances) {
        return new PlacementCandidate(
                name.hashCode(),
                name,
                Set.of("of-" + name),
                Scheduling.ALL,
                Set.copyOf(Architecture.named(architecture).runnable()),
                true,
                online,
                instances);
    }
}
