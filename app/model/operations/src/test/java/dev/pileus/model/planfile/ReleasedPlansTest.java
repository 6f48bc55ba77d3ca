package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.yaml.YamlReader;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.repair.certificates.ClusterCertificateRequest;
import dev.pileus.model.resources.ResourceKinds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens the plan files that a release saved with [ReleasedPlans].
class ReleasedPlansTest {
    /// Lacks the consent to the loss of ACLs, and is refused for that alone.
    private static final String RESTORE_THROUGH_ANOTHER_MEMBER = "e153f603/plans/restore.yaml";

    private static final String SAVED_CERTIFICATE =
            "be981166afed36e5108c487c7e36faacf277318f01699cbcbc0fae3a08118be2";

    static List<Path> files() throws IOException {
        return filesOf("fde26e25", "92f43582", "e153f603", "3ba9aa05");
    }

    static List<Path> filesOfTheSampleCluster() throws IOException {
        return filesOf("fde26e25", "92f43582");
    }

    private static List<Path> filesOf(String... releases) throws IOException {
        var all = new ArrayList<Path>();
        for (var release : releases) {
            try (var files = Files.list(ReleasedPlans.INPUTS.resolve(release + "/plans"))) {
                files.sorted().forEach(all::add);
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("filesOfTheSampleCluster")
    void appliesToAnUnchangedCluster(Path path, @TempDir Path folder)
            throws IOException, PlanFileException {
        var file = PlanFormat.open(path);

        assertApplies(file, ReleasedPlans.facts(file.request(), ReleasedPlans.LAB), folder);
    }

    /// These plans need more facts than a cluster's image, and take them from [RequestSamples].
    @TestFactory
    Stream<DynamicTest> appliesToAnUnchangedSample(@TempDir Path folder) throws IOException {
        var samples = new HashMap<String, RequestSamples.Sample>();
        RequestSamples.all(folder).forEach(sample -> samples.put(sample.name() + ".yaml", sample));
        return DynamicTest.stream(
                filesOf("e153f603", "3ba9aa05").stream(),
                Path::toString,
                path -> {
                    var sample =
                            Objects.requireNonNull(samples.get(String.valueOf(path.getFileName())));
                    var file = relocated(path, folder, sample);

                    assertThat(file.request()).isEqualTo(sample.request());
                    var facts = sample.facts();
                    if (path.endsWith(RESTORE_THROUGH_ANOTHER_MEMBER)) {
                        assertThat(application(file, facts, folder).obstacles())
                                .map(obstacle -> SamplePlans.ENGLISH.text(obstacle.sentences()))
                                .singleElement(InstanceOfAssertFactories.STRING)
                                .endsWith(
                                        "Make a new plan. + now: "
                                                + SamplePlans.ENGLISH.text(
                                                        "restore.confirm.moved"));
                    } else {
                        assertApplies(file, facts, folder);
                    }
                });
    }

    /// Opens a plan as if the files of its sample had been in another folder, and had held the
    /// certificate that the sample has just generated.
    private static SavedPlan relocated(Path path, Path folder, RequestSamples.Sample sample)
            throws IOException {
        var text = Files.readString(path).replace(ReleasedPlans.SAMPLE_FOLDER, folder.toString());
        if (sample.request() instanceof ClusterCertificateRequest request) {
            var generated = request.fingerprint();
            text =
                    text.replace(SAVED_CERTIFICATE, generated)
                            .replace(
                                    SAVED_CERTIFICATE.substring(0, 12), generated.substring(0, 12));
        }
        return (SavedPlan) RequestMapping.read(YamlReader.read(text).get("plan"), SavedPlan.class);
    }

    private static PlannedChange application(SavedPlan file, PlanFacts facts, Path folder) {
        return new PlanApplication(file, new AppliedPlans(folder, SamplePlans.CLOCK), false)
                .plan(facts, SamplePlans.ENGLISH);
    }

    /// A consequence that differs from the saved ones is an obstacle.
    private static void assertApplies(SavedPlan file, PlanFacts facts, Path folder) {
        var plan = application(file, facts, folder);

        assertThat(plan.obstacles())
                .map(obstacle -> SamplePlans.ENGLISH.text(obstacle.sentences()))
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
        ResourceKinds.COLLECTIONS.forEach(kind -> saved.add(kind.descriptor().id()));
        assertThat(Files.readAllLines(ReleasedPlans.INPUTS.resolve("3ba9aa05/plan-names.txt")))
                .map(line -> line.split(" ", 2)[0])
                .isSubsetOf(saved);
    }
}
