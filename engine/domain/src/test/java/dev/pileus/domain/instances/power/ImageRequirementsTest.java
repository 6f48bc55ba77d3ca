package dev.pileus.domain.instances.power;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageRequirementsTest {
    @ParameterizedTest
    @CsvSource({
        "cgroup,     v1,    user.note,           a host with cgroup v1",
        "privileged, false, security.privileged, set security.privileged=false",
        "nesting,    true,  user.note,           set security.nesting=true",
    })
    void refusesAnUnmetRequirement(String name, String value, String enabled, String text) {
        var config = Map.of("image.requirements." + name, value, enabled, "true");
        assertThatThrownBy(() -> ImageRequirements.check(config, () -> false))
                .hasMessageContaining(text);
    }

    @ParameterizedTest
    @CsvSource({
        "cgroup,     v1,    user.note",
        "privileged, false, user.note",
        "privileged, true,  security.privileged",
        "nesting,    true,  security.nesting",
        "secureboot, false, security.privileged",
    })
    void acceptsAMetRequirement(String name, String value, String enabled) {
        var config = Map.of("image.requirements." + name, value, enabled, "true");
        assertThatCode(() -> ImageRequirements.check(config, () -> true))
                .doesNotThrowAnyException();
    }
}
