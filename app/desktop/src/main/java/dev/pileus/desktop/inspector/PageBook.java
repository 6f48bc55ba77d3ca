package dev.pileus.desktop.inspector;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.resources.ResourceViews;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.Pane;

/// Opens the inspector page for the selected entity, one at a time, and keeps it up to date.
final class PageBook {
    private final Shell shell;
    private final ShownCluster cluster;
    private final Messages messages;
    private final Tasks tasks;
    private final List<DetailTab> tabs;
    private final StringProperty openTab;
    private final Lifetime lifetime;
    private final List<Node> place;
    private Lifetime page;
    private Consumer<ClusterImage> reader = _ -> {};
    private ClusterImage newest = ClusterImage.nothing();

    /// Creates the inspector's page switcher, with no page open.
    ///
    /// @param openTab the ID of the tab that the user opened last; it is reopened for other
    ///   entities
    PageBook(
            Shell shell,
            ShownCluster cluster,
            Messages messages,
            Tasks tasks,
            List<DetailTab> tabs,
            StringProperty openTab,
            Lifetime lifetime,
            List<Node> place) {
        this.shell = shell;
        this.cluster = cluster;
        this.messages = messages;
        this.tasks = tasks;
        this.tabs = tabs;
        this.openTab = openTab;
        this.lifetime = lifetime;
        this.place = place;
        this.page = lifetime.child();
    }

    void turnTo(Optional<Subject> entity) {
        page.close();
        page = lifetime.child();
        place.clear();
        switch (entity.orElse(new Entity.Console())) {
            case Entity.Member(String name) -> open(name);
            case Entity.Instance(String project, String name) ->
                    open(new InstanceKey(project, name));
            case Entity.Group _,
                    Entity.Warning _,
                    Entity.Certificate _,
                    Entity.ExpectedMember _,
                    Entity.Operation _ ->
                    entity.ifPresent(this::openPlain);
            case Subject other when other.all().size() > 1 || ResourceViews.of(other).isPresent() ->
                    openPlain(other);
            default -> reader = _ -> {};
        }
        entity.ifPresent(this::addTabs);
        refresh();
    }

    /// Adds the tabs that apply to an entity. A tab's content is created when it is first selected.
    private void addTabs(Subject entity) {
        if (place.isEmpty() || !(place.getFirst().lookup(".tab-pane") instanceof TabPane pane)) {
            return;
        }
        var shown = page;
        var findingsLast =
                Comparator.comparing((DetailTab tab) -> tab.id().equals(DetailTab.FINDINGS));
        for (var each : tabs.stream().sorted(findingsLast).toList()) {
            if (!each.offered().test(entity)) {
                continue;
            }
            if (each.id().equals(DetailTab.OVERVIEW) || each.id().equals(DetailTab.FINDINGS)) {
                var overview = (ScrollPane) pane.getTabs().getFirst().getContent();
                ((Pane) overview.getContent())
                        .getChildren()
                        .addFirst(each.content().apply(entity).open(messages, shown));
                continue;
            }
            var tab = new Tab(messages.text(each.title()));
            tab.setId("inspector-tab-" + each.id());
            shown.follow(
                    tab.selectedProperty(),
                    chosen -> {
                        if (chosen && tab.getContent() == null) {
                            tab.setContent(each.content().apply(entity).open(messages, shown));
                        }
                    });
            pane.getTabs().add(tab);
        }
        var selection = pane.getSelectionModel();
        pane.getTabs().stream()
                .filter(tab -> openTab.get().equals(tab.getId()))
                .forEach(selection::select);
        shown.follow(
                selection.selectedItemProperty(),
                tab -> openTab.set(tab.getId() == null ? "" : tab.getId()));
    }

    /// Updates the open inspector page from a new cluster state. Clears the selection if its entity
    /// is missing, unless the cluster has not been loaded yet.
    void update(ClusterImage image) {
        newest = image;
        refresh();
    }

    void refresh() {
        reader.accept(newest);
    }

    private void open(String member) {
        var controller = new MemberController(member, messages, shell.actions(), tasks, page);
        place.add(Screens.INSPECTOR_MEMBER.open(messages, controller));
        reader =
                image ->
                        image.member(member)
                                .ifPresentOrElse(
                                        found -> controller.show(found, image),
                                        () -> forget(image));
    }

    private void open(InstanceKey instance) {
        var controller = new InstanceController(messages, shell.actions());
        place.add(Screens.INSPECTOR_INSTANCE.open(messages, controller));
        reader =
                image ->
                        image.instance(instance)
                                .ifPresentOrElse(
                                        found -> controller.show(found, image),
                                        () -> forget(image));
    }

    private void openPlain(Subject entity) {
        var controller = new PlainController(entity, messages, shell.actions());
        place.add(Screens.INSPECTOR_PLAIN.open(messages, controller));
        reader =
                image ->
                        plainPage(entity, image)
                                .ifPresentOrElse(controller::show, () -> forget(image));
    }

    private Optional<PlainPage> plainPage(Subject entity, ClusterImage image) {
        return entity instanceof Entity.ExpectedMember(var name)
                ? PlainPages.ofExpected(name, cluster.expected(), messages.moments().now())
                : PlainPages.of(entity, image);
    }

    private void forget(ClusterImage image) {
        if (!image.equals(ClusterImage.nothing())) {
            shell.selection().clear();
        }
    }
}
