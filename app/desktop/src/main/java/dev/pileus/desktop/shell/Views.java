package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/// The registered views and the one currently shown. FX thread only.
public final class Views {
    /// ID of the action that shows the map as the Raft view.
    public static final String SHOW_RAFT = "view.raft";

    private final ObservableList<View> all = FXCollections.observableArrayList();
    private final ObservableList<View> readOnly = FXCollections.unmodifiableObservableList(all);
    private final ReadOnlyObjectWrapper<Optional<View>> shown =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanProperty surrounded = new SimpleBooleanProperty(true);
    private View.Place wanted = View.Place.MAP;

    private final ReadOnlyObjectWrapper<Optional<EntityPage>> page =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Function<Subject, Optional<EntityPage>> pages = _ -> Optional.empty();

    /// The page of one entity, which covers the view that lists it.
    ///
    /// @param tab the ID of the selected tab; any other value selects the first
    public record EntityPage(
            Subject subject, View.Place home, StringProperty tab, Content content) {}

    /// Returns whether the top bar, the navigation and the activity pane are drawn around the view.
    /// Until they are, their places stay empty.
    public BooleanProperty surrounded() {
        return surrounded;
    }

    /// Adds a view until `owner` ends. It is shown at once if it is the first one, or if it was
    /// requested before it was added.
    ///
    /// @throws IllegalArgumentException if a view with the same `Place` is already registered
    public void add(View view, Lifetime owner) {
        if (at(view.place()).isPresent()) {
            throw new IllegalArgumentException("Two views at " + view.place());
        }
        all.add(view);
        FXCollections.sort(all, Comparator.comparing(View::place));
        owner.atEnd(() -> remove(view));
        if (shown.get().isEmpty() || view.place() == wanted) {
            shown.set(Optional.of(view));
        }
    }

    /// Returns an unmodifiable live list of the views, in navigation order.
    public ObservableList<View> all() {
        return readOnly;
    }

    /// Returns the views that the navigation lists.
    List<View> entries() {
        return all.stream().filter(view -> entryOf(view).equals(view)).toList();
    }

    /// Returns the navigation entry that leads to a view: its parent if registered, else itself.
    View entryOf(View view) {
        return at(view.place().parent()).orElse(view);
    }

    /// Returns the badge of a navigation entry: that of its first tab that warns, else its own.
    CountBadge badgeOf(View entry) {
        return tabsOf(entry).stream()
                .map(tab -> tab.badge().getValue())
                .filter(badge -> badge.tone() == Tone.CAUTION || badge.tone() == Tone.DANGER)
                .findFirst()
                .orElseGet(entry.badge()::getValue);
    }

    /// Returns the views that share a navigation entry with a view, including it.
    List<View> tabsOf(View view) {
        return all.stream().filter(other -> entryOf(other).equals(entryOf(view))).toList();
    }

    public ReadOnlyObjectProperty<Optional<View>> shown() {
        return shown.getReadOnlyProperty();
    }

    /// Shows a view; one that does not exist yet is shown as soon as it does.
    public void show(View.Place place) {
        closePage();
        wanted = place;
        at(place).ifPresent(view -> shown.set(Optional.of(view)));
    }

    /// Sets what creates the page of an entity, if its kind has one.
    public void providePages(Function<Subject, Optional<EntityPage>> source) {
        pages = source;
    }

    public ReadOnlyObjectProperty<Optional<EntityPage>> page() {
        return page.getReadOnlyProperty();
    }

    /// Opens an entity's page on a tab; does nothing if its kind has no page.
    public void openPage(Subject subject, String tab) {
        pages.apply(subject)
                .ifPresent(opened -> {
                    show(opened.home());
                    opened.tab().set(tab);
                    page.set(Optional.of(opened));
                });
    }

    /// Keeps a page's entity selected, so that shortcuts and the search act on it. Any other
    /// selection closes the page.
    void follow(Actions.Selection selection, Lifetime lifetime) {
        lifetime.follow(
                page, shownPage -> shownPage.ifPresent(open -> selection.select(open.subject())));
        lifetime.follow(
                selection.entity(),
                selected -> {
                    if (!page.get().map(EntityPage::subject).equals(selected)) {
                        closePage();
                    }
                });
    }

    public void closePage() {
        page.set(Optional.empty());
    }

    /// Returns the place that was last asked for. Another view is shown while it has none, as the
    /// map has none without a cluster.
    View.Place wanted() {
        return wanted;
    }

    private Optional<View> at(View.Place place) {
        return all.stream().filter(view -> view.place() == place).findFirst();
    }

    private void remove(View view) {
        if (shown.get().equals(Optional.of(view))) {
            closePage();
        }
        all.remove(view);
        if (shown.get().equals(Optional.of(view))) {
            shown.set(all.stream().findFirst());
        }
    }
}
