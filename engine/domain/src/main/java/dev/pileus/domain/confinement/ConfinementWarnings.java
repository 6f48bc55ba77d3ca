package dev.pileus.domain.confinement;

import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Keeps a warning open for each confinement that this member's host lacks and, where it has
/// AppArmor, for each container that runs without it.
public final class ConfinementWarnings {

    private final Database database;
    private final ThisMember here;
    private final WarningsService warnings;
    private final Confinement host;

    public ConfinementWarnings(
            Database database, ThisMember here, WarningsService warnings, Confinement host) {
        this.database = database;
        this.here = here;
        this.warnings = warnings;
        this.host = host;
    }

    /// Raises and resolves the warnings to match the host. Writes nothing if they already do.
    public void reconcile() {
        var obstacle = host.appArmorObstacle();
        report(
                WarningType.APPARMOR_DISABLED,
                "Containers, dnsmasq and unpacking are not confined: ",
                obstacle);
        report(
                WarningType.SECCOMP_MISSING,
                "Containers start without a system call filter: ",
                host.seccompObstacle());
        warnings.reconcile(
                WarningType.INSTANCE_UNCONFINED,
                here.id(),
                obstacle.isPresent() ? Map.of() : messages(host.unconfined()));
    }

    private void report(WarningType type, String consequence, Optional<String> cause) {
        warnings.reconcile(
                type, here.id(), cause.map(why -> Map.of("", consequence + why)).orElse(Map.of()));
    }

    private Map<String, String> messages(Set<String> handles) {
        if (handles.isEmpty()) {
            return Map.of();
        }
        return database.read(reader -> Instances.on(reader, here.id())).stream()
                .filter(instance -> handles.contains(instance.handle()))
                .collect(
                        Collectors.toMap(
                                StoredInstance::url,
                                instance -> message(instance.name(), instance.project())));
    }

    private static String message(String name, String project) {
        return "Instance \"%s\" of project \"%s\" runs without an AppArmor profile. A restart confines it, unless raw.lxc sets lxc.apparmor.profile"
                .formatted(name, project);
    }
}
