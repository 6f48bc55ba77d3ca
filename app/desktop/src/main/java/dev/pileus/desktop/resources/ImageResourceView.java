package dev.pileus.desktop.resources;

import dev.pileus.api.Image;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ImageTexts;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Shows images.
final class ImageResourceView extends ResourceView<Image> {
    ImageResourceView() {
        super(ResourceKinds.IMAGE, View.Place.IMAGES, MaterialDesignP.PACKAGE_VARIANT_CLOSED);
    }

    /// A table row: an image, and whether it is stored on one member or replicated to several.
    private record Held(Image image, Phrase copies, boolean isOnlyCopy, boolean isReplicated) {
        static Held of(Image image, ClusterImage cluster) {
            return new Held(
                    image,
                    ImageTexts.copies(image, cluster),
                    ImageTexts.isOnlyCopy(image, cluster),
                    cluster.definitions().holders(image).size() > 1);
        }

        Tone tone() {
            return isOnlyCopy ? Tone.CAUTION : isReplicated ? Tone.OK : Tone.NEUTRAL;
        }
    }

    @Override
    public Table<Image, ?> table() {
        return new Table<Image, Held>(
                "type:container debian",
                "image.import",
                List.of(
                        Column.of("name", held -> ImageTexts.name(held.image())),
                        Column.word(
                                "type",
                                held -> ImageTexts.type(held.image()),
                                held -> held.image().type()),
                        Column.<Held>of("architecture", held -> held.image().architecture())
                                .spare(),
                        Column.bytes("size", held -> held.image().size()),
                        Column.word("copies", Held::copies, held -> held.isOnlyCopy() ? "only" : "")
                                .dotted(Held::tone),
                        Column.<Held>of("fingerprint", held -> kind().subject(held.image()).name())
                                .code(),
                        Column.moment("uploaded", held -> held.image().uploadedAt()),
                        Column.of("project", held -> held.image().project()),
                        Column.of(
                                "description",
                                held -> held.image().properties().getOrDefault("description", ""))),
                Held::of,
                Held::image);
    }

    @Override
    public PlainPage page(Image image, ClusterImage cluster) {
        return new PlainPage(
                Phrase.verbatim(ImageTexts.name(image)),
                Tone.NEUTRAL,
                PlainPage.joined(ImageTexts.type(image), Phrase.verbatim(image.architecture())),
                List.of(
                        new Fact("views.column.size", new Phrase.Bytes(image.size())),
                        new Fact("views.column.copies", ImageTexts.copies(image, cluster)),
                        Fact.of("views.column.fingerprint", image.fingerprint()),
                        new Fact("views.column.uploaded", PlainPage.moment(image.uploadedAt())),
                        new Fact("inspector.used", PlainPage.moment(image.lastUsedAt())),
                        new Fact("views.column.expiry", PlainPage.moment(image.expiresAt())),
                        new Fact(
                                "inspector.public",
                                Phrase.of(image.isPublic() ? "views.yes" : "views.no")),
                        Fact.of("inspector.project", image.project()),
                        Fact.of(
                                "inspector.description",
                                image.properties().getOrDefault("description", ""))));
    }

    @Override
    public String detail(Image image) {
        return image.project();
    }

    @Override
    public String name(Image image) {
        return ImageTexts.name(image);
    }
}
