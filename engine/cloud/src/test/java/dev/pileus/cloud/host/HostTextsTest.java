package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostTextsTest {
    @ParameterizedTest
    @ValueSource(strings = {"host.properties", "host_ja.properties"})
    void theBundleHasExactlyTheKeysInUse(String bundle) throws IOException {
        var used = new TreeSet<String>();
        try (var sources = Files.list(Path.of("src/main/java/dev/pileus/cloud/host"))) {
            for (var source : sources.toList()) {
                Pattern.compile("\"(host\\.[\\w.]+)\"")
                        .matcher(Files.readString(source))
                        .results()
                        .forEach(key -> used.add(key.group(1)));
            }
        }

        assertThat(Files.readAllLines(Path.of("src/main/resources/dev/pileus/cloud", bundle)))
                .filteredOn(line -> !line.isEmpty())
                .noneMatch(line -> line.contains("'"))
                .map(line -> line.substring(0, line.indexOf('=')))
                .containsExactlyInAnyOrderElementsOf(used);
    }
}
