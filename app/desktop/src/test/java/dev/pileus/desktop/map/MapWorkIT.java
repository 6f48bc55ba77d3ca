package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.CutTexts;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The map while other consoles work on members.
@ExtendWith(Desktop.class)
class MapWorkIT {
    @ParameterizedTest
    @CsvSource({"ENGLISH, LIGHT", "JAPANESE, DARK"})
    void cardsSayWhoWorksOnAMemberAndWhy(Language language, Theme theme) {
        var messages = new Messages(language, Desktop.CLOCK);
        var evacuation = work(WorkClaim.Kind.EVACUATION, "node3", "new memory");
        var restore = work(WorkClaim.Kind.RESTORE, "node4", "the disk is replaced");
        var image =
                Scene.of(Software.INCUS_NEWEST, "node1", "node2", "node3", "node4")
                        .running("node1", "db-1", "web-1")
                        .running("node3", "git", "wiki")
                        .status("Evacuated", "node4")
                        .image()
                        .withObservation(new WorkRecords(List.of(evacuation, restore)));
        try (var window = new MapWindow(language, theme, 1244, 642)) {
            window.show(image);
            window.photograph("map-work-" + language.code());

            assertThat(window.texts("#card-node3 .member-condition"))
                    .containsExactly(messages.text("work.state.evacuation"));
            assertThat(window.texts("#card-node3 .member-message"))
                    .containsExactly(messages.text(evacuation.attribution()));
            assertThat(window.texts("#card-node4 .member-message"))
                    .containsExactly(messages.text(restore.attribution()));
            assertThat(FxThread.ask(() -> CutTexts.in(window.scene().getRoot()))).isEmpty();
        }
    }

    private static WorkRecord work(WorkClaim.Kind kind, String member, String reason) {
        return new WorkRecord(
                "0000000" + member.substring(4),
                WorkClaim.of(kind, member),
                new ConsoleProcess("ops@laptop", 1),
                reason,
                Desktop.CLOCK.instant(),
                Instant.MAX);
    }
}
