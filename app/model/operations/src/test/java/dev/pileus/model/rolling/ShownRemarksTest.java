package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.ShownRemarks;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShownRemarksTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private static List<String> shown(List<Remark> remarks) {
        return ShownRemarks.of(remarks, ENGLISH).stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .toList();
    }

    private static Remark remark(Tone tone, String headline, String detail) {
        return new Remark(tone, Phrase.verbatim(headline), Phrase.verbatim(detail));
    }

    @Test
    void putsTheWorstFirstAndSaysACommonDetailOnce() {
        assertThat(
                        shown(
                                List.of(
                                        remark(Tone.NEUTRAL, "Note.", ""),
                                        remark(Tone.CAUTION, "a stops.", "Why."),
                                        remark(Tone.CAUTION, "Lost.", ""),
                                        remark(Tone.CAUTION, "b stops.", "Why."),
                                        remark(Tone.DANGER, "Lost.", ""))))
                .containsExactly("Lost.", "a stops. b stops. Why.", "Note.");
    }

    @Test
    void aRebootOnADegradedClusterBeginsWithTheQuorumAndNamesTheLackOfTargetsOnce() {
        var scene =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .running("m1", "db", "web")
                        .uses("m1", 1, 1);
        scene.status("Evacuated", "m2").status("Offline", "m3");
        var plan = RollingPlan.of(FakeConsole.request(Job.REBOOT, List.of("m1")), scene.image());

        var shown =
                shown(
                        Stream.of(plan.notes(), plan.cautions(), plan.obstacles())
                                .flatMap(List::stream)
                                .toList());

        assertThat(shown.getFirst()).contains("only 1 of 3 voters");
        assertThat(shown)
                .filteredOn(text -> text.contains("db") || text.contains("No other member"))
                .singleElement()
                .asString()
                .contains("nowhere to go", "No other member is online")
                .doesNotContain("may not fit");
    }
}
