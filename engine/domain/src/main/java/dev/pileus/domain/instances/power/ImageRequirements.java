package dev.pileus.domain.instances.power;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Checks the `requirements.*` properties that an instance has inherited from its image.
final class ImageRequirements {
    private static final String PREFIX = "image.requirements.";

    private ImageRequirements() {}

    /// Rejects the start of an instance whose image would not boot.
    ///
    /// @param config the instance's expanded configuration
    /// @param hasCgroupV1 whether the host mounts the hierarchy that an old systemd needs
    /// @throws ApiException 400 with the unmet requirement
    static void check(Map<String, String> config, BooleanSupplier hasCgroupV1) {
        if ("v1".equals(config.get(PREFIX + "cgroup")) && !hasCgroupV1.getAsBoolean()) {
            throw new ApiException(
                    400, "The image of this instance requires a host with cgroup v1");
        }
        var privileged = config.getOrDefault(PREFIX + "privileged", "");
        if (!privileged.isEmpty()
                && !Flags.isOn(privileged)
                && isOn(config, "security.privileged")) {
            throw new ApiException(
                    400,
                    "The image of this instance does not run in a privileged container: set security.privileged=false");
        }
        if (isOn(config, PREFIX + "nesting") && !isOn(config, "security.nesting")) {
            throw new ApiException(
                    400, "The image of this instance requires nesting: set security.nesting=true");
        }
    }

    private static boolean isOn(Map<String, String> config, String key) {
        return Flags.isOn(config.getOrDefault(key, ""));
    }
}
