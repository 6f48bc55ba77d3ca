package dev.pileus.domain.instances;

import dev.pileus.domain.networks.NicLink;
import dev.pileus.domain.networks.NicNetworks;
import dev.pileus.domain.networks.Reservation;
import java.util.Optional;

/// A member without managed networks.
final class NoNetworks implements NicNetworks {
    @Override
    public Optional<NicLink> connect(String project, String network, Reservation nic) {
        return Optional.empty();
    }

    @Override
    public Optional<NicLink> link(String project, String network) {
        return Optional.empty();
    }

    @Override
    public void attached(String project, String network) {}
}
