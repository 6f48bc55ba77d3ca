package dev.pileus.desktop.views;

import dev.pileus.api.Image;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.status.ImageTexts;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Defines the table of the images of all projects.
final class ImageTable implements TableDefinition<ImageTable.Held> {
    /// A table row: an image, and whether it is stored on one member or replicated to several.
    record Held(Image image, Phrase copies, boolean isOnlyCopy, boolean isReplicated) {
        Tone tone() {
            return isOnlyCopy ? Tone.CAUTION : isReplicated ? Tone.OK : Tone.NEUTRAL;
        }
    }

    @Override
    public View.Place place() {
        return View.Place.IMAGES;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignP.PACKAGE_VARIANT_CLOSED;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.IMAGES;
    }

    @Override
    public List<Column<Held>> columns() {
        return List.of(
                Column.of("name", held -> ImageTexts.name(held.image())),
                Column.word(
                        "type", held -> ImageTexts.type(held.image()), held -> held.image().type()),
                Column.<Held>of("architecture", held -> held.image().architecture()).spare(),
                Column.bytes("size", held -> held.image().size()),
                Column.word("copies", Held::copies, held -> held.isOnlyCopy() ? "only" : "")
                        .dotted(Held::tone),
                Column.<Held>of("fingerprint", held -> entity(held).name()).code(),
                Column.moment("uploaded", held -> held.image().uploadedAt()),
                Column.of("project", held -> held.image().project()),
                Column.of(
                        "description",
                        held -> held.image().properties().getOrDefault("description", "")));
    }

    @Override
    public String filter() {
        return "type:container debian";
    }

    @Override
    public List<Held> rows(ClusterImage image) {
        return image.definitions().images().stream()
                .map(one ->
                        new Held(
                                one,
                                ImageTexts.copies(one, image),
                                ImageTexts.isOnlyCopy(one, image),
                                image.definitions().holders(one).size() > 1))
                .toList();
    }

    @Override
    public Entity entity(Held row) {
        return new Entity.Image(row.image().project(), row.image().fingerprint());
    }

    @Override
    public Optional<String> adding() {
        return Optional.of("image.import");
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(image.definitions().images().size());
    }

    @Override
    public CountBadge badge(ClusterImage image, String project) {
        var home = image.definitions().home(project, "features.images");
        var own = image.definitions().images().stream().filter(one -> one.project().equals(home));
        return CountBadge.of(own.count());
    }
}
