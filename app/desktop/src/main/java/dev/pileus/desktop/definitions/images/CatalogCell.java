package dev.pileus.desktop.definitions.images;

import dev.pileus.desktop.theme.LineCell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.definitions.images.RemoteCatalog.Offer;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;

/// One image of a catalog: its alias, title and size.
final class CatalogCell extends LineCell<Offer> {
    private final Messages messages;

    CatalogCell(Messages messages) {
        this.messages = messages;
    }

    @Override
    protected Node draw(Offer offer) {
        var entry = offer.entry();
        var title = Widgets.label(entry.title(), "field-note", "excerpt");
        var size = entry.size() > 0 ? messages.text(new Phrase.Bytes(entry.size())) : "";
        title.setTooltip(
                new Tooltip(
                        String.join(
                                "\n",
                                entry.title(),
                                String.join(", ", entry.aliases()),
                                offer.architecture() + " " + entry.serial())));
        setAccessibleText(offer.alias() + " " + entry.title());
        return Widgets.row(
                10,
                Widgets.uncut(offer.alias(), "offer-name"),
                title,
                Widgets.gap(),
                Widgets.uncut(size, "field-note"));
    }
}
