package dev.pileus.desktop.shell;

import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.search.Search.SearchSource;
import dev.pileus.desktop.search.SearchQuery;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// The search source for the entries of the settings menu (theme, language, panes, help); finds
/// none for an empty query.
final class SettingSource implements SearchSource {
    private final Shell shell;

    SettingSource(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Stream<SearchHit> find(SearchQuery query, Messages messages) {
        if (query.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(
                        looks(query, messages),
                        languages(query, messages),
                        panes(query, messages),
                        help("shell.help.guide", HelpDialog.guide(shell), query, messages),
                        help("shell.help.keys", HelpDialog.keys(shell), query, messages))
                .flatMap(hits -> hits);
    }

    private Stream<SearchHit> help(
            String key, Content dialog, SearchQuery query, Messages messages) {
        return hit(
                MaterialDesignB.BOOK_OPEN_OUTLINE,
                messages.text(key),
                messages.text("shell.help"),
                query,
                () -> shell.dialog().set(Optional.of(dialog)));
    }

    private Stream<SearchHit> looks(SearchQuery query, Messages messages) {
        var kind = messages.text("shell.settings.theme");
        return Arrays.stream(Theme.values())
                .flatMap(theme ->
                        hit(
                                MaterialDesignC.CIRCLE_HALF_FULL,
                                messages.text("shell.theme." + theme.code()),
                                kind,
                                query,
                                () -> shell.look().show(theme)));
    }

    private Stream<SearchHit> languages(SearchQuery query, Messages messages) {
        var kind = messages.text("shell.settings.language");
        return Arrays.stream(Language.values())
                .flatMap(language ->
                        hit(
                                MaterialDesignT.TRANSLATE,
                                language.ownName(),
                                kind,
                                query,
                                () -> shell.speak(language)));
    }

    private Stream<SearchHit> panes(SearchQuery query, Messages messages) {
        return Stream.concat(
                pane("shell.settings.inspector", shell.inspectorOpen(), query, messages),
                pane("shell.settings.activity", shell.activityOpen(), query, messages));
    }

    private static Stream<SearchHit> pane(
            String key, BooleanProperty open, SearchQuery query, Messages messages) {
        return hit(
                MaterialDesignD.DOCK_WINDOW,
                messages.text(key),
                messages.text("shell.search.pane"),
                query,
                () -> open.set(!open.get()));
    }

    private static Stream<SearchHit> hit(
            Ikon icon, String title, String kind, SearchQuery query, Runnable run) {
        OptionalInt distance = query.distance(title + " " + kind);
        return distance.stream().mapToObj(near -> new SearchHit(icon, title, kind, near, run));
    }
}
