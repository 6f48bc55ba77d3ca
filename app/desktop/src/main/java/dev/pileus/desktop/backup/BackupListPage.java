package dev.pileus.desktop.backup;

import dev.pileus.desktop.backup.BackupBrowser.Shown;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.views.PlainTable;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.ScheduleStates;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupSummary;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.repair.outage.ClusterOutage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Draws the state of a cluster's backups and the list of a folder, or an invitation to begin.
final class BackupListPage {
    private final ClusterContext context;
    private final BackupBrowser browser;
    private final Messages messages;
    private final PlainTable<BackupSummary> table;
    private final CopiesTable copies;
    private final Button test;
    private final VBox status = new VBox(10);
    private final Label folder = Widgets.label("", "mono", "quiet-text", "excerpt");
    private final Button own;
    private final VBox invitation = new VBox();
    private final VBox list;
    private final VBox root;

    BackupListPage(
            ClusterContext context,
            BackupBrowser browser,
            BackupActions actions,
            Messages messages,
            Lifetime shown) {
        this.context = context;
        this.browser = browser;
        this.messages = messages;
        table =
                new PlainTable<>(
                        "backup-list",
                        columns(),
                        Phrase.of("backups.open"),
                        browser::open,
                        messages);
        table.node().setAccessibleText(messages.text("backups.title"));
        own =
                Widgets.link(
                        "backups-own",
                        messages.text("backups.folder.own"),
                        () -> ownFolder().ifPresent(browser::list));
        VBox.setVgrow(invitation, Priority.ALWAYS);
        shown.follow(
                context.cluster()
                        .image()
                        .map(image -> ClusterOutage.isShownBy(image, context.connection())),
                down -> invitation.getChildren().setAll(down ? folderQuestion() : invitation()));
        copies = new CopiesTable(actions, messages, shown);
        test = button("backups-test", "backups.do.test");
        list = new VBox(8, copies.node(), folderLine(), table.node());
        VBox.setVgrow(list, Priority.ALWAYS);
        root = new VBox(14, heading(), status, invitation);
        shown.follow(
                context.cluster().image().map(_ -> overview()),
                overview -> showOverview(overview, actions));
    }

    private Optional<BackupOverview> overview() {
        return BackupStatus.of(context.image())
                .map(known ->
                        BackupOverview.of(
                                known,
                                ScheduleStates.of(context.image()),
                                messages.moments().now()));
    }

    private void showOverview(Optional<BackupOverview> overview, BackupActions actions) {
        status.getChildren()
                .setAll(
                        overview.map(one -> one.nodes(messages, actions::enable))
                                .orElse(List.of()));
        Widgets.show(status, !status.getChildren().isEmpty());
        showFolder();
    }

    /// Shows a state of the folder, and returns the page.
    Node show(Shown now) {
        // Replaces the body, since a hidden one would still be the keyboard's home.
        var body = now instanceof Shown.NoFolder ? invitation : list;
        if (!root.getChildren().contains(body)) {
            root.getChildren().removeLast();
            root.getChildren().add(body);
        }
        showFolder();
        var listed =
                now instanceof Shown.Listed found
                        ? found
                        : new Shown.Listed(List.of(), List.of(), Optional.empty());
        table.show(listed.backups());
        copies.show(now);
        Widgets.show(test, browser.current().isPresent());
        table.node()
                .setPlaceholder(
                        switch (now) {
                            case Shown.Unreadable(var reason) ->
                                    notice("backups.folder.unreadable", reason);
                            case Shown.Listed _ ->
                                    notice(
                                            "backups.folder.empty",
                                            Phrase.of("backups.folder.empty.detail"));
                            default ->
                                    Widgets.label(messages.text("backups.reading"), "quiet-text");
                        });
        return root;
    }

    private static List<Column<BackupSummary>> columns() {
        return List.of(
                Column.word("created", one -> new Phrase.FullMoment(one.startedAt()), _ -> ""),
                Column.<BackupSummary>word("status", one -> one.state().words(), _ -> "")
                        .dotted(BackupSummary::tone),
                Column.<BackupSummary>word("test", backup -> backup.test().words(), _ -> "")
                        .dotted(backup -> backup.test().tone()),
                Column.of("cluster", BackupSummary::cluster),
                Column.bytes("size", BackupSummary::bytes),
                Column.word("description", BackupListPage::description, _ -> ""));
    }

    /// Returns what a complete backup holds, and what is wrong with any other.
    private static Phrase description(BackupSummary backup) {
        return backup.scope()
                .filter(_ -> backup.state() == StoredBackup.State.COMPLETE)
                .map(scope -> Phrase.of("backups.holds", scope.words(), backup.archives()))
                .orElseGet(() ->
                        new Phrase.Joined(
                                " ",
                                backup.remarks().stream().limit(3).map(Remark::headline).toList()));
    }

    private Node heading() {
        return Widgets.row(
                10,
                Widgets.label(messages.text("backups.title"), "view-title"),
                Widgets.gap(),
                button("backups-guide", "backups.do.guide", "link"),
                button("backups-setup", "backups.do.setup"),
                test,
                button("backups-run", "backups.do.run", "accent"));
    }

    private Node folderLine() {
        folder.setGraphic(Icons.of(MaterialDesignF.FOLDER_OUTLINE));
        folder.setTooltip(new Tooltip());
        folder.getTooltip().textProperty().bind(folder.textProperty());
        Widgets.stretch(folder);
        return Widgets.row(
                4,
                folder,
                own,
                Widgets.link("backups-again", messages.text("backups.again"), browser::refresh),
                button("backups-folder", "backups.do.folder", "link"),
                button("backups-prune", "backups.do.prune", "link"));
    }

    private void showFolder() {
        folder.setText(browser.folder().orElse(""));
        Widgets.show(own, ownFolder().isPresent() && !ownFolder().equals(browser.folder()));
    }

    private Optional<String> ownFolder() {
        return BackupStatus.of(context.image())
                .flatMap(BackupStatus::setup)
                .map(BackupSetup::folder);
    }

    /// Replaces the invitation during an outage, when another computer may well have made backups.
    private Node folderQuestion() {
        var box = notice("outage.backups", Phrase.of("outage.backups.detail"));
        box.getChildren()
                .add(button("backups-recover", "backups.do.folder", "accent", "keyboard-home"));
        VBox.setVgrow(box, Priority.ALWAYS);
        return Widgets.styled(box, "backup-card", "backup-invitation");
    }

    private Node invitation() {
        var box =
                Widgets.styled(
                        notice("backups.invite", Phrase.of("backups.invite.detail")),
                        "backup-card",
                        "backup-invitation");
        box.getChildren().addFirst(Icons.of(MaterialDesignA.ARCHIVE_OUTLINE));
        var setup = button("backups-begin", "backups.do.setup", "accent", "keyboard-home");
        VBox.setMargin(setup, new Insets(8, 0, 20, 0));
        box.getChildren()
                .addAll(
                        setup,
                        Widgets.uncut(messages.text("backups.invite.restore"), "empty-detail"),
                        button("backups-recover", "backups.do.folder", "link"));
        VBox.setVgrow(box, Priority.ALWAYS);
        return box;
    }

    private VBox notice(String titleKey, Phrase detail) {
        return Widgets.styled(
                new VBox(
                        Widgets.label(messages.text(titleKey), "empty-title"),
                        Widgets.uncut(messages.text(detail), "empty-detail")),
                "empty");
    }

    /// Creates the button of an action whose ID is also the key of its title.
    private Button button(String id, String action, String... styles) {
        var button =
                Widgets.button(
                        id, messages.text(action), () -> context.shell().actions().run(action));
        button.setMinWidth(Region.USE_PREF_SIZE);
        return context.guarded(Widgets.styled(button, styles), action, new Entity.Console());
    }
}
