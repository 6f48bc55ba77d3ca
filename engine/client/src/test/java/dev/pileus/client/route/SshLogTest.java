package dev.pileus.client.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.route.SshProblem.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The lines are those of OpenSSH 9.2.
class SshLogTest {
    private static final SshHost HOST = SshHost.parse("admin@[fd00::1]:2222");
    private static final String REFUSED =
            "channel 2: open failed: connect failed: Connection refused";
    private static final String FORBIDDEN =
            "channel 3: open failed: administratively prohibited: open failed";

    @Test
    void concurrentFailuresClaimOnlyWhatHoldsForAll() {
        assertThat(forwarding(REFUSED, REFUSED)).isEqualTo(Kind.TARGET_REFUSES);
        assertThat(forwarding(REFUSED, FORBIDDEN)).isEqualTo(Kind.FORWARDING_FORBIDDEN);
        assertThat(forwarding(REFUSED, "channel 4: open failed: connect failed: No route to host"))
                .isEqualTo(Kind.TARGET_UNREACHABLE);
        assertThat(forwarding()).isEqualTo(Kind.TUNNEL_BROKEN);
    }

    @Test
    void aBastionWithoutResolverSaysNothingAboutTheMember() {
        assertThat(forwarding("channel 2: open failed: connect failed: Name or service not known"))
                .isEqualTo(Kind.TUNNEL_BROKEN);
    }

    @Test
    void aRefusalAtAJumpHostIsNotTheMembers() {
        assertThat(SshLog.ofLogin(HOST, List.of(REFUSED)).kind()).isEqualTo(Kind.TUNNEL_BROKEN);
    }

    private static Kind forwarding(String... lines) {
        return SshLog.ofForwarding(HOST, List.of(lines)).kind();
    }
}
