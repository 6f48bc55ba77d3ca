package dev.pileus.model.forecast.start;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Finds the settings that servers accept on a running instance, but refuse at its next start.
record StartSettingsCheck(Server server) implements StartCheck {
    @Override
    public boolean concerns(Arrival arrival) {
        return check(arrival).findAny().isPresent();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        var instance = arrival.instance();
        var needed = new ArrayList<String>();
        if (Flags.isOn(instance.setting("security.protection.start"))) {
            needed.add("security.protection.start=false");
        }
        if (instance.isVirtualMachine()) {
            if (isOff(instance, "image.requirements.secureboot")
                    && !isOff(instance, "security.secureboot")
                    && List.of("", "uefi-secureboot").contains(instance.setting("boot.mode"))) {
                needed.add(
                        Capabilities.of(server).instances().hasBootMode()
                                ? "boot.mode=uefi-nosecureboot"
                                : "security.secureboot=false");
            }
        } else if (Capabilities.of(server).instances().enforcesImageNesting()
                && Flags.isOn(instance.setting("image.requirements.nesting"))
                && !Flags.isOn(instance.setting("security.nesting"))) {
            needed.add("security.nesting=true");
        }
        return needed.stream().map(setting -> Cause.certain(Hazard.SETTING, setting));
    }

    private static boolean isOff(Instance instance, String key) {
        return !instance.setting(key).isEmpty() && !Flags.isOn(instance.setting(key));
    }
}
