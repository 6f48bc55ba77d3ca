package dev.pileus.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.HashSet;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BundlesOfCloudTest {
    private static final Path MAIN = Path.of("src/main");
    private static final Pattern KEY =
            Pattern.compile("\"((?:os|plan|host|ceph|session|preseed|removal)\\.[\\w.-]+)\"");

    @ParameterizedTest
    @ValueSource(strings = {"os", "plan", "host", "ceph", "session", "preseed", "removal"})
    void hasEveryTextInBothLanguagesWithTheSameArguments(String bundle) throws IOException {
        var english = read(bundle);
        var japanese = read(bundle + "_ja");

        assertThat(japanese.keySet()).isEqualTo(english.keySet());
        assertThat(keysInSources()).containsAll(english.stringPropertyNames());
        for (var key : english.stringPropertyNames()) {
            assertThat(english.getProperty(key) + japanese.getProperty(key))
                    .as(key)
                    .doesNotContain("'");
            assertThat(arguments(japanese.getProperty(key)))
                    .as(key)
                    .isEqualTo(arguments(english.getProperty(key)));
        }
    }

    @Test
    void showsAnUnknownKeyWithItsArguments() {
        assertThat(Notice.error("later.key", "x").about("srv").text())
                .isEqualTo("srv: later.key [x]");
    }

    private static int arguments(String pattern) {
        return new MessageFormat(pattern, Locale.ROOT).getFormatsByArgumentIndex().length;
    }

    private static Set<String> keysInSources() throws IOException {
        var keys = new HashSet<String>();
        try (var files = Files.walk(MAIN.resolve("java"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                KEY.matcher(Files.readString(file))
                        .results()
                        .forEach(found -> keys.add(found.group(1)));
            }
        }
        return keys;
    }

    private static Properties read(String name) throws IOException {
        var texts = new Properties();
        try (var reader =
                Files.newBufferedReader(
                        MAIN.resolve("resources/dev/pileus/cloud/" + name + ".properties"))) {
            texts.load(reader);
        }
        return texts;
    }
}
