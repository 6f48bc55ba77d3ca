package dev.pileus.domain.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.pileus.base.PackagedText;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.InstanceOptions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsupportedKeysTest {
    @Test
    void everyKeyOfIncusIsEitherDescribedOrUnsupported() {
        assertThat(
                        PackagedText.read(UnsupportedKeysTest.class, "incus-7-keys.csv")
                                .lines()
                                .filter(line -> !line.startsWith("#"))
                                .map(line -> line.split(",", -1)))
                .isNotEmpty()
                .allMatch(
                        key -> isDescribed(key[0], key[1]) != UnsupportedKeys.has(key[0], key[1]));
    }

    @ParameterizedTest
    @CsvSource({
        "security.syscalls.intercept.bpf, Off, true",
        "security.syscalls.deny_default, 1, false",
        "security.protection.start, false, maybe",
        "limits.memory.enforce, hard, soft",
        "limits.memory.oom_priority, 0, false",
        "smbios11.a, '', b"
    })
    void profilesTakeOnlyValuesThatAskForNothing(String key, String nothing, String something) {
        assertThatCode(() -> InstanceOptions.checkProfile(Map.of(key, nothing)))
                .doesNotThrowAnyException();
        assertThatCode(() -> InstanceOptions.checkProfile(Map.of(key, something)))
                .hasMessageContaining("not supported");
    }

    @ParameterizedTest
    @CsvSource({
        "nic, attached, true, false",
        "nic, security.mac_filtering, false, true",
        "disk, propagation, private, shared",
        "unix-block, limits.read, '', 1MB"
    })
    void devicesTakeOnlyValuesThatAskForNothing(
            String type, String key, String nothing, String something) {
        assertThatCode(() ->
                        Devices.requireSupported(Map.of("d", Map.of("type", type, key, nothing))))
                .doesNotThrowAnyException();
        assertThatCode(() ->
                        Devices.requireSupported(Map.of("d", Map.of("type", type, key, something))))
                .hasMessageContaining("not supported");
    }

    private static boolean isDescribed(String scope, String name) {
        return KeyCatalog.all().stream()
                .filter(key -> scope(key).equals(scope))
                .anyMatch(key -> name.matches(key.name().replace("*", ".+").replace("NAME", ".+")));
    }

    private static String scope(KeyDescription key) {
        return switch (key.entity()) {
            case "devices" -> key.group().replace("_bridged", "");
            case "kernel" -> "instance";
            case "storage_volume_dir" -> "volume";
            default -> key.entity();
        };
    }
}
