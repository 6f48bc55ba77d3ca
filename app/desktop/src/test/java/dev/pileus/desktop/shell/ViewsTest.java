package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.text.Phrase;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Group;
import org.junit.jupiter.api.Test;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

class ViewsTest {
    @Test
    void stillWantsTheMapWhileAnotherViewTakesItsPlace() {
        var views = new Views();
        var members =
                new View(
                        View.Place.MEMBERS,
                        MaterialDesignS.SITEMAP,
                        Phrase.verbatim("Members"),
                        new SimpleObjectProperty<>(CountBadge.NONE),
                        (_, _) -> new Group());

        views.add(members, new Lifetime());
        assertThat(views.shown().get()).contains(members);
        assertThat(views.wanted()).isEqualTo(View.Place.MAP);

        views.show(View.Place.MEMBERS);
        assertThat(views.wanted()).isEqualTo(View.Place.MEMBERS);
    }
}
