package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.yaml.YamlReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the plan files that a release saved with [ReleasedPlans].
class ReleasedPlansTest {
    static List<Path> files() throws IOException {
        var all = new ArrayList<Path>();
        for (var release : List.of("fde26e25", "92f43582")) {
            try (var files = Files.list(ReleasedPlans.INPUTS.resolve(release + "/plans"))) {
                files.sorted().forEach(all::add);
            }
        }
        return all;
    }

    /// A consequence that differs from the saved ones is an obstacle.
    @ParameterizedTest
    @MethodSource("files")
    void appliesToAnUnchangedCluster(Path path, @TempDir Path folder)
            throws IOException, PlanFileException {
        var file = PlanFormat.open(path);

        var plan =
                new PlanApplication(file, new AppliedPlans(folder, SamplePlans.CLOCK), false)
                        .plan(
                                ReleasedPlans.image(file.request()),
                                ReleasedPlans.context(),
                                SamplePlans.ENGLISH);

        assertThat(plan.obstacles())
                .map(one -> SamplePlans.ENGLISH.text(one.sentences()))
                .as(file.title())
                .isEmpty();
        assertThat(plan.isEmpty()).isFalse();
        assertThat(plan.sheet(SamplePlans.ENGLISH).approval().possible()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("files")
    void keepsEveryValue(Path path) throws PlanFileException {
        assertThat(path)
                .content(StandardCharsets.UTF_8)
                .isEqualTo(PlanFormat.text(PlanFormat.open(path)));
    }

    /// A saved consequence is a message key with its arguments, also one that no sample shows.
    @Test
    void keepsTheKeysThatSavedPlansMayHold() throws IOException {
        var keys = Files.readAllLines(ReleasedPlans.INPUTS.resolve("fde26e25/plan-keys.txt"));

        assertThat(keys)
                .isNotEmpty()
                .filteredOn(key -> SamplePlans.ENGLISH.text(key).equals(key))
                .as("keys whose renaming or removal voids saved plans")
                .isEmpty();
    }

    @Test
    void coversEveryReleasedRequest() throws IOException {
        var saved = new HashSet<String>();
        for (var path : files()) {
            saved.addAll(
                    YamlReader.read(Files.readString(path))
                            .get("plan")
                            .get("request")
                            .entries()
                            .keySet());
        }

        assertThat(Files.readAllLines(Path.of("src/test/resources/planfile/names.txt")))
                .map(line -> line.split(" ", 2)[0])
                .filteredOn(name -> !name.startsWith("entity."))
                .isSubsetOf(saved);
    }
}
