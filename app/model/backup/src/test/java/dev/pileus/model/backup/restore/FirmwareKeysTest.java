package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.yaml.YamlReader;
import dev.pileus.model.archives.InstanceOverrides;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirmwareKeysTest {
    @ParameterizedTest
    @CsvSource({
        "BOOT_MODE, security.secureboot=false, boot.mode=uefi-nosecureboot",
        "BOOT_MODE, security.secureboot=on, boot.mode=uefi-secureboot",
        "BOOT_MODE, security.csm=false, boot.mode=uefi-secureboot",
        "BOOT_MODE, security.csm=true security.secureboot=false, boot.mode=bios",
        "BOOT_MODE, boot.mode=bios, boot.mode=bios",
        "BOOT_MODE, limits.cpu=1, limits.cpu=1",
        "SWITCHES, boot.mode=bios, security.csm=true security.secureboot=false",
        "SWITCHES, boot.mode=uefi-nosecureboot, security.csm=false security.secureboot=false",
        "SWITCHES, boot.mode=uefi-secureboot, security.csm=false security.secureboot=true",
        "SECURE_BOOT_ONLY, boot.mode=uefi-nosecureboot, security.secureboot=false"
    })
    void choosesTheSameFirmware(FirmwareKeys target, String before, String after) {
        assertThat(keys(target).apply("instance", config(before))).isEqualTo(config(after));
        assertThat(keys(target).dropped("instance", config(before))).isEmpty();
    }

    @Test
    void namesTheBiosThatATargetLacks() {
        assertThat(
                        keys(FirmwareKeys.SECURE_BOOT_ONLY)
                                .dropped("instance", config("boot.mode=bios")))
                .containsExactly("security.csm");
    }

    @Test
    void keepsWhatAMachineAndItsSnapshotsHaveFromProfiles() {
        var archived =
                """
                container:
                  type: virtual-machine
                  config: {security.secureboot: "false"}
                  expanded_config: {security.secureboot: "false", security.csm: "true"}
                snapshots:
                - config: {security.csm: "false"}
                  expanded_config: {security.secureboot: "false", security.csm: "false"}
                """;
        var edited = YamlReader.read(edit(archived));

        assertThat(edited.get("container").get("config").get("boot.mode").text()).isEqualTo("bios");
        assertThat(edited.get("snapshots").items().getFirst().get("config").get("boot.mode").text())
                .isEqualTo("uefi-nosecureboot");
    }

    @Test
    void givesAContainerNoKeyOfItsProfiles() {
        assertThat(edit("container: {type: container, expanded_config: {security.csm: 'true'}}"))
                .doesNotContain("boot.mode");
    }

    private static String edit(String archived) {
        var rewrite = ConfigRewrite.NONE.withKeys(keys(FirmwareKeys.BOOT_MODE));
        return new ArchiveRewrite(rewrite, InstanceOverrides.NONE, Instant.EPOCH).edit(archived);
    }

    private static KeyTranslation keys(FirmwareKeys target) {
        return new KeyTranslation(Map.of(), "devlxd", target);
    }

    private static Map<String, String> config(String pairs) {
        return Arrays.stream(pairs.split(" "))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }
}
