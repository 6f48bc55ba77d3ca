package dev.pileus.desktop.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.content.Column;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class PlainTableIT {
    /// The width in pixels of the table of copies in the smallest window.
    private static final double WIDTH = 856;

    @Test
    void showsAJapaneseTestResultInFull(@TempDir Path settings) {
        var columns =
                List.of(
                        Column.<String>of("name", name -> name),
                        dotted("copy", "2027-01-02 20:43"),
                        dotted("consistency", "同一時点 · 3.01 秒間一時停止"),
                        dotted("test", "起動後、チェックが完了せず · 2027-01-02"));
        try (var console = SampleConsole.open(settings, "--lang", "ja", "--size", "1100x700")) {
            Desktop.act(() -> {
                var table =
                        new PlainTable<>(
                                "copies",
                                columns,
                                Phrase.of("backups.restore"),
                                _ -> {},
                                console.shell().messages().get());
                table.addLink("files", "ファイルを見る", _ -> {});
                table.wrapFreeText();
                table.node().setMaxWidth(WIDTH);
                table.show(List.of("default/mail"));
                ((Pane) console.scene().lookup("#view")).getChildren().setAll(table.node());
            });
            Desktop.settle();
            console.photograph("table-two-lines");

            Desktop.act(() ->
                    assertThat(console.scene().getRoot().lookupAll("#copies .excerpt"))
                            .isNotEmpty()
                            .noneMatch(cell -> ((Labeled) cell).isTextTruncated()));
        }
    }

    private static Column<String> dotted(String id, String text) {
        return Column.<String>of(id, _ -> text).dotted(_ -> Tone.OK);
    }
}
