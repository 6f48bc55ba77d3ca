package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.planfile.SavedPlan.Consequence;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsequencesTest {
    @ParameterizedTest
    @CsvSource({
        "ok: ◆ plan.quorum.stays[3], ok: ✓ plan.quorum.stays[3], 0",
        "ok: ◆ plan.quorum.stays[3], ok: plan.quorum.stays[3], 0",
        "ok: ◆ plan.quorum.stays[3], caution: ◆ plan.quorum.stays[3], 1",
        "ok: ◆ plan.quorum.stays[3], ok: ◆ plan.quorum.stays[2], 1",
        "step: + web, step: ~ web, 1"
    })
    void ignoresOnlyTheGlyphOfARemark(String saved, String now, int missing) {
        assertThat(
                        Consequences.missing(
                                List.of(new Consequence(saved, "")),
                                List.of(new Consequence(now, ""))))
                .hasSize(missing);
    }
}
