package dev.pileus.desktop.inspector;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// Draws an entity's page: a header with its actions, and tabs. Only the selected tab has content,
/// so that the others neither poll nor hold a connection.
final class EntityPageView {
    /// The IDs of the tabs that come first.
    private static final List<String> LEADING =
            List.of(DetailTab.OVERVIEW, "configuration", "snapshots", "console");

    private final Shell shell;
    private final Subject subject;
    private final Messages messages;
    private final Lifetime lifetime;
    private Lifetime selected;

    EntityPageView(Shell shell, Subject subject, Messages messages, Lifetime lifetime) {
        this.shell = shell;
        this.subject = subject;
        this.messages = messages;
        this.lifetime = lifetime;
        selected = lifetime.child();
    }

    /// Builds the nodes.
    ///
    /// @param own the tabs of pages, which replace those of the inspector with the same ID
    Node open(
            ObservableValue<ClusterImage> image,
            List<DetailTab> own,
            List<DetailTab> ofInspector,
            StringProperty openTab) {
        var overview =
                new DetailTab(
                        DetailTab.OVERVIEW,
                        Phrase.of("inspector.overview"),
                        _ -> true,
                        _ -> overview(image, ofInspector));
        var tabs = new LinkedHashMap<String, DetailTab>();
        Stream.of(own, List.of(overview), ofInspector)
                .flatMap(List::stream)
                .filter(tab -> tab.offered().test(subject))
                .sorted(
                        Comparator.comparingInt(tab ->
                                LEADING.contains(tab.id())
                                        ? LEADING.indexOf(tab.id())
                                        : LEADING.size()))
                .forEach(tab -> tabs.putIfAbsent(tab.id(), tab));
        var header = header(image);
        Optional.ofNullable(tabs.remove(DetailTab.FINDINGS))
                .ifPresent(findings ->
                        header.getChildren()
                                .add(findings.content().apply(subject).open(messages, lifetime)));
        var root =
                Widgets.styled(
                        new VBox(header, pane(List.copyOf(tabs.values()), openTab)), "entity-page");
        root.getStylesheets().add(Widgets.styleSheet("/css/entity-page.css"));
        return root;
    }

    private Optional<PlainPage> summary(ClusterImage image) {
        return subject instanceof Entity.Instance(var project, var name)
                ? image.instance(new InstanceKey(project, name))
                        .map(one -> InstanceController.summary(one, image))
                : PlainPages.of(subject, image);
    }

    private VBox header(ObservableValue<ClusterImage> image) {
        var list = shell.views().shown().get().map(view -> messages.text(view.title())).orElse("");
        var dot = Widgets.dot(Tone.NEUTRAL);
        var status = Widgets.uncut("", "inspector-status");
        var title =
                new FlowPane(
                        12,
                        2,
                        Widgets.link("page-back", list + " ›", shell.views()::closePage),
                        dot,
                        Widgets.label(subject.name(), "inspector-title"),
                        status);
        title.setAlignment(Pos.CENTER_LEFT);
        Widgets.stretch(title);
        var buttons = Widgets.row(8);
        var more =
                Widgets.styled(
                        new MenuButton("", Icons.of(MaterialDesignD.DOTS_HORIZONTAL)),
                        "tool",
                        "no-arrow");
        more.setId("page-more");
        more.setAccessibleText(messages.text("inspector.more"));
        var offers = Widgets.row(8, buttons, more);
        offers.setMinWidth(Region.USE_PREF_SIZE);
        var note = Widgets.uncut("", "quiet-text");
        var actions = new ActionButtons(shell.actions(), messages, buttons, more, note);
        // The tabs already lead there.
        actions.keepInMenu(action ->
                action.section() == Action.Section.OPEN || action.id().equals("form.edit"));
        lifetime.follow(
                image,
                now ->
                        summary(now)
                                .ifPresentOrElse(
                                        page -> {
                                            ToneStyle.paint(dot, page.tone());
                                            Widgets.show(dot, page.tone() != Tone.NEUTRAL);
                                            status.setText(messages.text(page.status()));
                                            actions.offer(subject);
                                        },
                                        () -> FxThread.later(this::leave)));
        return Widgets.styled(
                new VBox(4, Widgets.row(12, title, offers), note), "entity-page-head");
    }

    private void leave() {
        if (!lifetime.hasEnded()) {
            shell.selection().clear();
        }
    }

    private Content overview(ObservableValue<ClusterImage> image, List<DetailTab> ofInspector) {
        return (_, shown) -> {
            var box = Widgets.styled(new VBox(), "facts");
            var facts = new Facts(box, messages);
            shown.follow(image, now -> summary(now).ifPresent(page -> facts.show(page.facts())));
            var above =
                    ofInspector.stream()
                            .filter(tab ->
                                    tab.id().equals(DetailTab.OVERVIEW)
                                            && tab.offered().test(subject))
                            .map(tab -> tab.content().apply(subject).open(messages, shown));
            return DetailPage.of(Stream.concat(above, Stream.of(box)).toArray(Node[]::new));
        };
    }

    private Node pane(List<DetailTab> tabs, StringProperty openTab) {
        var pane = Widgets.styled(new TabPane(), "inspector-tabs", "keyboard-home");
        pane.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        VBox.setVgrow(pane, Priority.ALWAYS);
        for (var each : tabs) {
            var tab = new Tab(messages.text(each.title()));
            tab.setId("inspector-tab-" + each.id());
            pane.getTabs().add(tab);
            if (each.id().equals(openTab.get())) {
                pane.getSelectionModel().select(tab);
            }
        }
        lifetime.follow(
                pane.getSelectionModel().selectedItemProperty(),
                tab -> {
                    selected.close();
                    selected = lifetime.child();
                    pane.getTabs().forEach(other -> other.setContent(null));
                    var chosen = tabs.get(pane.getTabs().indexOf(tab));
                    openTab.set(chosen.id());
                    tab.setContent(chosen.content().apply(subject).open(messages, selected));
                });
        return pane;
    }
}
