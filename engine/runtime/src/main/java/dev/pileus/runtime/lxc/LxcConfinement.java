package dev.pileus.runtime.lxc;

import dev.pileus.domain.confinement.Confinement;
import dev.pileus.domain.instances.Containers;
import dev.pileus.runtime.apparmor.AppArmor;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads from the kernel and the host's files how containers are confined.
final class LxcConfinement implements Confinement {
    private final AppArmor appArmor = AppArmor.ofThisHost();
    private final Containers containers;

    LxcConfinement(Containers containers) {
        this.containers = containers;
    }

    @Override
    public Optional<String> appArmorObstacle() {
        return appArmor.obstacle();
    }

    @Override
    public Optional<String> seccompObstacle() {
        return Files.isReadable(LxcConfig.SECCOMP) || containers.obstacle().isPresent()
                ? Optional.empty()
                : Optional.of(
                        LxcConfig.SECCOMP
                                + " is missing (apt-get install --reinstall liblxc-common)");
    }

    @Override
    public Set<String> unconfined() {
        return containers.powers().keySet().stream()
                .filter(handle -> containers.pid(handle).stream().anyMatch(appArmor::isUnconfined))
                .collect(Collectors.toSet());
    }
}
