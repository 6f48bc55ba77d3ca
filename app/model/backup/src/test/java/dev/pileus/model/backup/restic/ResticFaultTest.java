package dev.pileus.model.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ResticFaultTest {
    private static final ResticLocation LOCATION = new ResticLocation("/srv/r");

    @Test
    void recognisesTheRecordedMessagesOfBothVersions() throws IOException {
        try (var input = Objects.requireNonNull(getClass().getResourceAsStream("faults.txt"))) {
            var records =
                    new String(input.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .skip(1)
                            .toList();
            assertThat(records)
                    .hasSizeGreaterThan(30)
                    .allSatisfy(record -> {
                        var fields = List.of(record.split("\t", -1));
                        var messages =
                                fields.stream()
                                        .skip(2)
                                        .map(ResticProcess::plain)
                                        .collect(Collectors.joining("\n"));
                        assertThat(ResticFault.of(messages)).hasToString(fields.get(1));
                    });
        }
    }

    @Test
    void wordsEachFaultInEachLanguage() {
        for (var language : Language.values()) {
            var messages = new Messages(language, Clock.systemUTC());
            assertThat(ResticFault.values())
                    .allSatisfy(fault ->
                            assertThat(messages.text(fault.words(LOCATION, "detail")))
                                    .contains("restic:/srv/r"));
        }
    }

    @Test
    void hidesSecretsThatAMessageRepeats() {
        var variables =
                Map.of(
                        "RESTIC_REPOSITORY",
                        "rest:http://u:sesame@h/",
                        "AWS_SECRET_ACCESS_KEY",
                        "abcdef");

        assertThat(ResticProcess.describe("bad http://u:sesame@h/ abcdef", false, variables))
                .hasMessage("bad http://u:***@h/ ***");
    }
}
