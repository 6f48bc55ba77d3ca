package dev.pileus.model.resources.edits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.yaml.YamlException.Fault;
import dev.pileus.client.Versioned;
import dev.pileus.model.resources.edits.YamlDocument.MalformedException;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// What is checked before anything is sent.
class YamlDocumentTest {
    private static final ConfigUpdate PRESENT = new ConfigUpdate("a pool", Map.of("size", "10GiB"));

    private final YamlDocument<ConfigUpdate> document =
            new YamlDocument<>(
                    ConfigUpdate.class, () -> new Versioned<>(PRESENT, "etag"), (_, _) -> {});

    @Test
    void comesBackAsItWentOut() throws Exception {
        assertThat(document.parse(document.load().value())).isEqualTo(PRESENT);
    }

    @Test
    void keepsValuesAsTyped() throws Exception {
        assertThat(document.parse("description: 24.10\nconfig: {mode: 0640, a: no}"))
                .isEqualTo(new ConfigUpdate("24.10", Map.of("mode", "0640", "a", "no")));
    }

    @Test
    void aValueWithControlCharactersComesBackUnchanged() throws Exception {
        var coloured = new ConfigUpdate("", Map.of("user.prompt", "\033[31m>\033[0m"));

        assertThat(document.parse(YamlDocument.yaml(coloured))).isEqualTo(coloured);
    }

    @Test
    void anImageComesBackAsItWentOut() throws Exception {
        var image =
                new ImageUpdate(true, Map.of("release", "24.10"), true, Image.NEVER, List.of("a"));
        var images =
                new YamlDocument<>(
                        ImageUpdate.class, () -> new Versioned<>(image, ""), (_, _) -> {});

        assertThat(images.parse(images.load().value())).isEqualTo(image);
    }

    @Test
    void saysInPlainWordsThatABlockNeedsABar() {
        var malformed =
                catchThrowableOfType(
                        MalformedException.class,
                        () -> document.parse("config:\n  user.data:\n    runcmd: [ls]"));

        assertThat(malformed.line()).isEqualTo(2);
        assertThat(new Messages(Language.ENGLISH, Clock.systemUTC()).text(malformed.fault()))
                .startsWith("The value must be text.");
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void everyFaultHasAText(Fault fault) {
        var messages = new Messages(Language.JAPANESE, Clock.systemUTC());

        assertThat(messages.text(YamlDocument.words(fault, "a"))).endsWith("。");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'description: a\\ndescripton: b' | 2",
                "'description: [a' | 1",
                "'just words' | 1",
                "'' | 0",
                "'config: 3' | 1",
                "'config: {}\\ndescription: a\\nconfig: {}' | 3"
            })
    void tellsWhereAFaultIs(String text, int line) {
        var fault =
                catchThrowableOfType(
                        MalformedException.class, () -> document.parse(text.replace("\\n", "\n")));

        assertThat(fault.line()).isEqualTo(line);
    }
}
