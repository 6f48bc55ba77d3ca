package dev.pileus.desktop.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.SampleCluster;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What dragging a member to maintenance says under a placement scriptlet.
class ScriptedDragTest {
    private final Forecasts forecasts =
            new Forecasts(new Messages(Language.ENGLISH, Clock.systemUTC()));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "set_target(\"node1\")|2 instances will move (2 → node1); 1 will restart, 1 may stop.",
                "fail()|would fail: the placement scriptlet fails for a",
                "get_cluster_member_state(\"node1\")|2 instances will move (2 → not predictable)"
            })
    void summarizesWhatTheScriptletDoes(String body, String sentence) {
        var image =
                SampleCluster.with(
                        List.of(
                                SampleCluster.instance("a", "node3", true),
                                SampleCluster.instance("b", "node3", true)));
        var scriptlet =
                ScriptletSetup.forPlan(
                        "def instance_placement(request, candidate_members):\n  " + body);

        assertThat(
                        forecasts
                                .evacuation(EvacuationForecast.under(image, "node3", scriptlet))
                                .toString())
                .contains(sentence);
    }
}
