package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.instances.copies.CopyRequestTest;
import dev.pileus.model.instances.iso.IsoRequestTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceRequestFilesTest {
    @TempDir Path folder;

    @Test
    void aCopySurvivesAPlanFile() throws PlanFileException {
        for (var request : CopyRequestTest.samples()) {
            assertSurvives(request, CopyRequestTest.sampleImage());
        }
    }

    @Test
    void anIsoUploadSurvivesAPlanFile() throws PlanFileException {
        assertSurvives(IsoRequestTest.sample(), IsoRequestTest.sampleImage());
    }

    private void assertSurvives(PlanRequest request, ClusterImage image) throws PlanFileException {
        var cluster = new PlannedCluster("lab", "", "ab", List.of());
        var saved = SavedPlan.of(request, PlanFacts.of(image, ""), cluster, SamplePlans.ENGLISH);
        var file = folder.resolve(saved.suggestedName());

        PlanFormat.save(saved, file);

        assertThat(PlanFormat.open(file)).isEqualTo(saved);
    }
}
