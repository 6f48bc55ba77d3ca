package dev.pileus.desktop.wizards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A wizard ignores the second half of a double click, so tests must not produce one by speed.
@ExtendWith(Desktop.class)
class WizardClicksIT {
    @TempDir private Path settings;

    @Test
    void eachClickOfATestTurnsOnePage() {
        try (var console = SampleConsole.usual(settings)) {
            var clickCounts = new CopyOnWriteArrayList<Integer>();
            Desktop.act(() -> {
                WizardDialog.open(console.shell(), new Lifetime(), _ -> new NumberedPages());
                console.scene()
                        .addEventFilter(
                                MouseEvent.MOUSE_PRESSED,
                                press -> clickCounts.add(press.getClickCount()));
            });

            for (int click = 0; click < 5; click++) {
                console.click("#wizard-next");
            }

            assertThat(console.says("Page 5")).isTrue();
            assertThat(clickCounts).containsOnly(1);
        }
    }

    @Test
    void aFinishedStepDoesNotLookLikeALink() {
        var lifetime = new Lifetime();
        Desktop.act(() -> {
            var bar =
                    new StepsBar(
                            Stream.of("Type", "Review", "Create")
                                    .<Phrase>map(Phrase::verbatim)
                                    .toList(),
                            new Messages(Language.ENGLISH, Desktop.CLOCK));
            new Look(Theme.LIGHT, Language.ENGLISH).dress(new Scene(bar), lifetime);
            bar.show(1);
            bar.applyCss();

            assertThat(((Label) bar.lookup(".done .step-name")).getTextFill())
                    .isEqualTo(((Label) bar.lookup(".to-come .step-name")).getTextFill());
        });
        Desktop.act(lifetime::close);
    }

    @Test
    void aPageOpensAtItsTop() {
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() ->
                    WizardDialog.open(console.shell(), new Lifetime(), _ -> new NumberedPages()));
            Desktop.settle();
            var scroll = (ScrollPane) console.node(".dialog-scroll");
            Desktop.act(() -> scroll.setVvalue(1));

            console.click("#wizard-next");

            assertThat(FxThread.ask(scroll::getVvalue)).isZero();
        }
    }

    private static final class NumberedPages extends WizardWorkflow<Integer> {
        private static final Phrase TEXT = Phrase.verbatim("Pages");

        NumberedPages() {
            super(new Tasks(), 0);
        }

        @Override
        public Phrase title() {
            return TEXT;
        }

        @Override
        protected List<Phrase> steps() {
            return List.of(TEXT);
        }

        @Override
        protected Phrase step(Integer page) {
            return TEXT;
        }

        @Override
        protected Node open(Integer page, Messages messages, Lifetime shown) {
            return new Label("Page " + page);
        }

        @Override
        protected Optional<Phrase> nextTitle(Integer page) {
            return Optional.of(TEXT);
        }

        @Override
        protected boolean isComplete(Integer page) {
            return true;
        }

        @Override
        protected void advance(Integer page) {
            show(page + 1);
        }
    }
}
