package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.RecordedRun;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/// Registers the Backups view and its actions. The view shows the list of a folder, or one backup.
public final class BackupsView {
    private final ClusterContext context;
    private final BackupBrowser browser;
    private final BackupVerification verification;
    private final BackupActions actions;

    /// Creates the view without reading anything.
    public BackupsView(ClusterContext context) {
        this.context = context;
        var job = BackupJob.of(context.plans().sources());
        browser = new BackupBrowser(context, job);
        verification = new BackupVerification(context, browser);
        actions = new BackupActions(context, browser, job);
    }

    /// Registers the view and its actions until the connection ends.
    public void offer() {
        var views = context.shell().views();
        var view =
                new View(
                        View.Place.BACKUPS,
                        MaterialDesignA.ARCHIVE_OUTLINE,
                        Phrase.of("backups.title"),
                        new SimpleObjectProperty<>(CountBadge.NONE),
                        this::open);
        views.add(view, context.lifetime());
        actions.offer();
        context.lifetime()
                .follow(
                        views.shown(),
                        shown -> browser.setVisible(shown.equals(Optional.of(view))));
        context.lifetime()
                .follow(
                        context.cluster().image().map(BackupStatus::of),
                        status -> status.ifPresent(this::update));
        context.plans().onSuccess(_ -> browser.read());
    }

    /// Reads the shown folder again. Without one, shows that of the set-up or of the last run.
    private void update(BackupStatus status) {
        status.setup()
                .map(BackupSetup::folder)
                .or(() -> status.runs().stream().map(RecordedRun::folder).findFirst())
                .filter(_ -> browser.folder().isEmpty())
                .ifPresentOrElse(browser::list, browser::read);
    }

    private Node open(Messages messages, Lifetime shown) {
        var list = new BackupListPage(context, browser, actions, messages, shown);
        var page = new StackPane();
        VBox.setVgrow(page, Priority.ALWAYS);
        var root =
                Widgets.styled(
                        new VBox(page, verification.bar(messages, shown)), "table-view-page");
        root.setId("backups");
        root.setMinSize(0, 0);
        root.getStylesheets()
                .addAll(
                        Widgets.styleSheet("/css/plan.css"),
                        Widgets.styleSheet("/css/backups.css"));
        shown.follow(
                browser.shown(),
                now -> {
                    var node =
                            now
                                            instanceof
                                            BackupBrowser.Shown.Opened(
                                                    var backup,
                                                    var summary,
                                                    var failedTests)
                                    ? new BackupPage(backup, summary, failedTests, messages)
                                            .open(browser, verification, actions)
                                    : list.show(now);
                    if (!page.getChildren().contains(node)) {
                        boolean focused = page.isFocusWithin();
                        page.getChildren().setAll(node);
                        Optional.ofNullable(node.lookup(".keyboard-home"))
                                .filter(_ -> focused)
                                .ifPresent(Node::requestFocus);
                    }
                });
        return root;
    }
}
