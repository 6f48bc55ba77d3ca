package dev.pileus.model.backup.restore;

import dev.pileus.api.Flags;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.server.Capabilities;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The keys by which a server chooses the firmware of a virtual machine.
public enum FirmwareKeys {
    /// `boot.mode`, since LXD 6.7.
    BOOT_MODE,
    /// `security.secureboot` and `security.csm`.
    SWITCHES,
    /// Only `security.secureboot`: the server cannot boot by BIOS.
    SECURE_BOOT_ONLY;

    private static final String MODE = "boot.mode";
    private static final String SECURE_BOOT = "security.secureboot";
    private static final String CSM = "security.csm";

    static FirmwareKeys of(Server server) {
        var capabilities = Capabilities.of(server);
        if (capabilities.instances().hasBootMode()) {
            return BOOT_MODE;
        }
        return capabilities.instances().hasCsm() ? SWITCHES : SECURE_BOOT_ONLY;
    }

    boolean lacks(String key) {
        return this == SECURE_BOOT_ONLY && key.equals(CSM);
    }

    /// Returns a copy that chooses the same firmware with these keys.
    Map<String, String> translate(Map<String, String> config) {
        var result = new TreeMap<>(config);
        if (this == BOOT_MODE && hasSwitch(config)) {
            result.keySet().removeAll(List.of(SECURE_BOOT, CSM));
            result.put(MODE, mode(config));
        } else if (this != BOOT_MODE && config.containsKey(MODE)) {
            var mode = config.get(MODE);
            result.remove(MODE);
            result.put(SECURE_BOOT, String.valueOf(mode.equals("uefi-secureboot")));
            // Even `false` is needed, since a profile may turn it on.
            if (this == SWITCHES || mode.equals("bios")) {
                result.put(CSM, String.valueOf(mode.equals("bios")));
            }
        }
        return result;
    }

    /// Returns the own keys of a virtual machine, with both switches if its profiles may give only
    /// a part of the choice: a `boot.mode` overrides all that earlier ones have chosen.
    Map<String, String> settle(Map<String, String> own, Map<String, String> expanded) {
        var result = new TreeMap<>(own);
        if (this == BOOT_MODE && (hasSwitch(own) || expanded.containsKey(CSM))) {
            for (var key : List.of(SECURE_BOOT, CSM)) {
                result.putIfAbsent(key, expanded.getOrDefault(key, ""));
            }
        }
        return result;
    }

    private static boolean hasSwitch(Map<String, String> config) {
        return config.containsKey(SECURE_BOOT) || config.containsKey(CSM);
    }

    private static String mode(Map<String, String> config) {
        if (Flags.isOn(config.getOrDefault(CSM, ""))) {
            return "bios";
        }
        var secure = config.getOrDefault(SECURE_BOOT, "");
        return secure.isEmpty() || Flags.isOn(secure) ? "uefi-secureboot" : "uefi-nosecureboot";
    }
}
