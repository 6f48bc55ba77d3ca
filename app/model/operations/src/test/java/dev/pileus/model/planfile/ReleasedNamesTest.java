package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.resources.ResourceKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the names in plan files of format 2 with those that a release listed with [#main]. Keys
/// and constants derive from the names of record components and enum constants.
class ReleasedNamesTest {
    static void main(String[] arguments) throws IOException {
        Files.write(Path.of(arguments[0], "plan-names.txt"), names());
    }

    @ParameterizedTest
    @ValueSource(strings = {"92f43582", "e153f603", "3ba9aa05"})
    void keepsTheNamesOfRequestsKindsAndTheirComponents(String release) throws IOException {
        assertThat(names())
                .containsAll(
                        Files.readAllLines(
                                ReleasedPlans.INPUTS.resolve(release, "plan-names.txt")));
    }

    private static Set<String> names() {
        var names = new TreeSet<String>();
        RequestMapping.cases(PlanRequest.class)
                .forEach(type ->
                        RequestMappingTest.collect(RequestMapping.typeName(type), type, names));
        for (var kind : ResourceKinds.COLLECTIONS) {
            var descriptor = kind.descriptor();
            RequestMappingTest.collect(descriptor.id() + " subject", descriptor.subject(), names);
            RequestMappingTest.collect(descriptor.id() + " content", descriptor.writable(), names);
        }
        names.removeIf(name -> name.startsWith("sample"));
        return names;
    }
}
