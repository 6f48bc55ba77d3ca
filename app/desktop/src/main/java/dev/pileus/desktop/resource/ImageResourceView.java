package dev.pileus.desktop.resource;

import dev.pileus.api.Image;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.resource.internal.ResourceKind;
import dev.pileus.model.resource.internal.ResourceKinds;
import dev.pileus.model.status.ImageTexts;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Shows images.
final class ImageResourceView implements ResourceView<Image> {
    @Override
    public ResourceKind<?, Image, ?> kind() {
        return ResourceKinds.IMAGE;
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
