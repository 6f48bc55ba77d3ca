package dev.pileus.domain.confinement;

import java.util.Optional;
import java.util.Set;

/// Reports how far this host confines its containers.
public interface Confinement {
    /// Returns the reason why containers get no AppArmor profile; empty if they get one.
    Optional<String> appArmorObstacle();

    /// Returns the reason why containers get no system call filter; empty if they get one.
    Optional<String> seccompObstacle();

    /// Returns the handles of the running containers that have no enforced AppArmor profile.
    Set<String> unconfined();
}
