package dev.pileus.domain.instances.power;

import dev.pileus.domain.instances.StoredInstance;
import java.nio.file.Path;
import java.util.Map;

/// Identifies an instance on this member for exec, console, file and log access.
///
/// @param id its row ID
/// @param revision the row's revision when the access began
/// @param handle the container's name on the host
/// @param url its URL in the REST API
/// @param rootfs the host path of its root file system
/// @param environment its current `environment.*` keys, without that prefix
public record HostedInstance(
        long id,
        long revision,
        String project,
        String name,
        String handle,
        String url,
        Path rootfs,
        Map<String, String> environment) {
    public HostedInstance {
        environment = Map.copyOf(environment);
    }

    /// Captures the instance's current identity and revision.
    public static HostedInstance of(StoredInstance instance, Path rootfs) {
        return new HostedInstance(
                instance.id(),
                instance.revision(),
                instance.project(),
                instance.name(),
                instance.handle(),
                instance.url(),
                rootfs,
                ContainerSpecFactory.family(instance, "environment."));
    }
}
