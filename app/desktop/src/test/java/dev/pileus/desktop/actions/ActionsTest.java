package dev.pileus.desktop.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

class ActionsTest {
    private static final Phrase BUSY = Phrase.verbatim("m2 is busy");

    @Test
    void aDisabledActionTellsWhyInsteadOfRunning() {
        var ran = new ArrayList<String>();
        var told = new ArrayList<Phrase>();
        var actions = new Actions();
        actions.whenHindered(told::add);
        actions.add(
                Action.of(
                                "touch",
                                Phrase.verbatim("Touch"),
                                MaterialDesignP.PLAY,
                                _ -> true,
                                entity -> ran.add(entity.name()))
                        .unless(entity ->
                                Optional.of(BUSY).filter(_ -> entity.name().equals("m2"))),
                new Lifetime());

        actions.run("touch", new Entity.Member("m1"));
        actions.run("touch", new Entity.Member("m2"));

        assertThat(ran).containsExactly("m1");
        assertThat(told).containsExactly(BUSY);
    }
}
