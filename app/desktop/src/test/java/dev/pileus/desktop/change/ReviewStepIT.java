package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class ReviewStepIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void thePlanOfAWizardShowsItsSteps() {
        var form =
                FxThread.ask(() -> {
                    WizardDialog.open(console.shell(), new Lifetime(), _ -> new ReviewedWizard());
                    return console.shell().dialog().get().orElseThrow();
                });
        var image = SampleCluster.image();
        var change =
                PowerChange.of(
                        PowerChange.Power.STOP,
                        List.of(InstanceKey.of(image.instances().getFirst())),
                        false,
                        image,
                        new StockCommands(image.server().product(), ""));

        try (var window =
                new PlanWindow(image).over(form).open(change, Language.ENGLISH, Theme.LIGHT)) {
            window.photograph("plan-steps");
            assertThat(FxThread.ask(((Label) window.node(".step.current .step-name"))::getText))
                    .isEqualTo("Review");
        }
    }

    private static final class ReviewedWizard extends WizardWorkflow<Phrase> {
        private static final Phrase FORM = Phrase.verbatim("Members");

        ReviewedWizard() {
            super(new Tasks(), FORM);
        }

        @Override
        public Phrase title() {
            return FORM;
        }

        @Override
        protected List<Phrase> steps() {
            return List.of(FORM, Phrase.of("definitions.review"), Phrase.of("definitions.create"));
        }

        @Override
        protected Phrase step(Phrase page) {
            return page;
        }

        @Override
        protected Node open(Phrase page, Messages messages, Lifetime shown) {
            return new Label();
        }

        @Override
        protected Optional<Phrase> nextTitle(Phrase page) {
            return Optional.empty();
        }

        @Override
        protected boolean isComplete(Phrase page) {
            return false;
        }

        @Override
        protected void advance(Phrase page) {
            throw new IllegalStateException("Not in this test");
        }
    }
}
