package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Whoever searches for a class by its name finds one.
class ClassNamesTest {
    private static final Path ROOT = Path.of("../..");

    @Test
    void noTwoClassesHaveTheSameName() throws IOException {
        var places = new TreeMap<String, List<Path>>();
        for (var part : List.of("app", "engine")) {
            try (var modules = Files.list(ROOT.resolve(part))) {
                for (var module : modules.toList()) {
                    classes(module.resolve("src/main/java"))
                            .forEach(file ->
                                    places.merge(
                                            file.getFileName().toString(),
                                            List.of(file),
                                            (one, other) ->
                                                    Stream.concat(one.stream(), other.stream())
                                                            .toList()));
                }
            }
        }
        assertThat(places).hasSizeGreaterThan(500);
        assertThat(places.values()).allSatisfy(files -> assertThat(files).hasSize(1));
    }

    private static List<Path> classes(Path sources) throws IOException {
        if (!Files.isDirectory(sources)) {
            return List.of();
        }
        try (var files = Files.walk(sources)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.endsWith("package-info.java"))
                    .toList();
        }
    }
}
