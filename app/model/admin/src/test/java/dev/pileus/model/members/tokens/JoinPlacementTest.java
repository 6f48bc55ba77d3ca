package dev.pileus.model.members.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.members.tokens.JoinPlacement.Use;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JoinPlacementTest {
    /// As Incus 6.0 tells it, one after the other, while a server joins.
    @Test
    void isKeptUntilTheMemberIsWhollyIn() {
        assertThat(JoinPlacement.useFor(member("Online", "default"), true)).isEqualTo(Use.LATER);
        assertThat(JoinPlacement.useFor(member("Online", "default", "default"), true))
                .isEqualTo(Use.NOW);
    }

    @Test
    void waitsForAMemberThatIsSilent() {
        assertThat(JoinPlacement.useFor(member("Offline", "default", "default"), true))
                .isEqualTo(Use.LATER);
    }

    @Test
    void changesNothingWhereAnAdminWasFaster() {
        assertThat(JoinPlacement.useFor(member("Online", "rack-a", "default"), true))
                .isEqualTo(Use.NEVER);
        assertThat(JoinPlacement.useFor(member("Online", "default", "fast"), true))
                .isEqualTo(Use.NEVER);
    }

    @Test
    void needsNoGroupsWhereThereAreNone() {
        assertThat(JoinPlacement.useFor(member("Online", "default"), false)).isEqualTo(Use.NOW);
    }

    private static ClusterMember member(String status, String domain, String... groups) {
        return new ClusterMember(
                "m4",
                "https://10.0.0.4:8443",
                true,
                status,
                "",
                "x86_64",
                List.of(),
                domain,
                "",
                Map.of(),
                List.of(groups));
    }
}
