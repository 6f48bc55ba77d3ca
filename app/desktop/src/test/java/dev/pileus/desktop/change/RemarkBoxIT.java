package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Desktop.class)
class RemarkBoxIT {
    @Test
    void remarksOfOneToneShareABoxAndNoneIsLost() {
        var remarks =
                List.of(
                        remark(Tone.CAUTION, "B", "why"),
                        remark(Tone.DANGER, "A", "why"),
                        remark(Tone.DANGER, "C", "other"),
                        remark(Tone.DANGER, "D", "why"));
        var messages = new Messages(Language.ENGLISH, Desktop.CLOCK);

        var boxes = FxThread.ask(() -> RemarkBox.byTone(remarks, messages));

        assertThat(boxes)
                .map(RemarkBoxIT::texts)
                .containsExactly(List.of("A D", "why", "• C other"), List.of("B", "why"));
    }

    private static Remark remark(Tone tone, String headline, String cause) {
        return new Remark(tone, Phrase.verbatim(headline), Phrase.verbatim(cause));
    }

    private static List<String> texts(Node box) {
        return ((VBox) box).getChildren().stream().map(line -> ((Label) line).getText()).toList();
    }
}
