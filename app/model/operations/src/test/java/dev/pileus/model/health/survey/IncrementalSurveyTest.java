package dev.pileus.model.health.survey;

import static dev.pileus.model.health.HealthScene.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.HealthScene;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IncrementalSurveyTest {
    private final HealthScene cluster =
            new HealthScene(
                    Software.INCUS_NEWEST,
                    IntStream.range(0, 250).mapToObj(index -> "m" + index).toArray(String[]::new));
    private final List<String> asked = new ArrayList<>();
    private final IncrementalSurvey survey =
            new IncrementalSurvey(
                    new IncrementalSurvey.Source() {
                        @Override
                        public Map<String, MemberFacts> members(
                                ClusterImage image, Collection<String> names) {
                            asked.addAll(names);
                            return names.stream()
                                    .collect(Collectors.toMap(name -> name, cluster.facts::get));
                        }
                    });

    private List<String> round(Instant at) throws InterruptedException {
        asked.clear();
        survey.round(cluster.image(), at);
        return List.copyOf(asked);
    }

    private void askAll() throws InterruptedException {
        assertThat(List.of(round(NOW).size(), round(NOW).size(), round(NOW).size()))
                .containsExactly(100, 100, 50);
    }

    @Test
    void asksEachMemberOnceUntilItsAnswerIsOld() throws InterruptedException {
        askAll();

        assertThat(survey.survey().members()).hasSize(250);
        assertThat(round(NOW.plus(IncrementalSurvey.AGE).minusSeconds(1))).isEmpty();
        assertThat(round(NOW.plus(IncrementalSurvey.AGE))).hasSize(100);
    }

    @Test
    void asksAtOnceForWhatHasChanged() throws InterruptedException {
        askAll();
        cluster.scene.status("Blocked", "m7");

        assertThat(round(NOW)).containsExactly("m7");
    }

    @Test
    void asksAgainSoonAfterAFailure() throws InterruptedException {
        cluster.facts.put("m9", MemberFacts.NONE);
        askAll();

        assertThat(round(NOW.plus(IncrementalSurvey.RETRY))).containsExactly("m9");
    }

    @Test
    void keepsItsAnswersWhileItAsksEverybodyAgain() throws InterruptedException {
        askAll();
        survey.outdate();

        assertThat(round(NOW)).hasSize(100);
        assertThat(survey.survey().members()).hasSize(250);
    }
}
