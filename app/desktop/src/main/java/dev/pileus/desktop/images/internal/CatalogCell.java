package dev.pileus.desktop.images.internal;

import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.internal.images.RemoteCatalog.Offer;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import javafx.scene.control.ListCell;
import javafx.scene.control.Tooltip;
import org.jspecify.annotations.Nullable;

/// One image of a catalog: its alias, title and size.
final class CatalogCell extends ListCell<Offer> {
    private final Messages messages;

    CatalogCell(Messages messages) {
        this.messages = messages;
        // Takes the width of the list, so that a long title causes no scroll bar.
        setPrefWidth(0);
    }

    @Override
    protected void updateItem(@Nullable Offer offer, boolean empty) {
        super.updateItem(offer, empty);
        if (offer == null || empty) {
            setGraphic(null);
            setAccessibleText(null);
            return;
        }
        var entry = offer.entry();
        var title = Widgets.label(entry.title(), "field-note", "excerpt");
        var size = entry.size() > 0 ? messages.text(new Phrase.Bytes(entry.size())) : "";
        setGraphic(
                Widgets.row(
                        10,
                        Widgets.uncut(offer.alias(), "offer-name"),
                        title,
                        Widgets.gap(),
                        Widgets.uncut(size, "field-note")));
        title.setTooltip(
                new Tooltip(
                        String.join(
                                "\n",
                                entry.title(),
                                String.join(", ", entry.aliases()),
                                offer.architecture() + " " + entry.serial())));
        setAccessibleText(offer.alias() + " " + entry.title());
    }
}
