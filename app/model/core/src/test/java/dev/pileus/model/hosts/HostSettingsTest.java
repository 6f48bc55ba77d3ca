package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class HostSettingsTest {
    private static final HostTarget M2 = new HostTarget("m2", "https://10.0.0.2:8443");
    private static final HostAccess USUAL = HostAccess.ssh("me@{address}");

    @Test
    void theFirstDestinationWithTheAddressServesAllMembers() {
        assertThat(
                        settings(HostAccess.BY_HAND, "/old")
                                .with(M2, HostAccess.Host.ssh("me@10.0.0.2"), "/srv/m2"))
                .isEqualTo(settings(USUAL, "/srv/{member}"));
    }

    @Test
    void anAliasServesOneMember() {
        var alias = HostAccess.Host.ssh("rack2");
        assertThat(settings(HostAccess.BY_HAND, "/srv").with(M2, alias, "/srv").access())
                .isEqualTo(HostAccess.BY_HAND.with("m2", alias));
    }

    @Test
    void onlyAChangeBecomesAnException() {
        var saved = settings(USUAL, "/srv/incus-{member}");
        var other = HostAccess.Host.ssh("you@10.0.0.2");

        assertThat(saved.with(M2, HostAccess.Host.ssh("me@10.0.0.2"), "/srv/incus-m2"))
                .isEqualTo(saved);
        assertThat(saved.with(M2, other, "/srv/incus-m2").access())
                .isEqualTo(USUAL.with("m2", other));
    }

    private static HostSettings settings(HostAccess access, String directory) {
        return new HostSettings(access, directory, Set.of("ceph"), "gate");
    }
}
