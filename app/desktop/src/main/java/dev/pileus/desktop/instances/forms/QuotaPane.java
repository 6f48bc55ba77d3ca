package dev.pileus.desktop.instances.forms;

import dev.pileus.api.ConfigKeys;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.forms.FormCatalog;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.instances.forms.FormTarget;
import dev.pileus.model.instances.forms.ProjectQuota;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Messages;
import javafx.scene.Node;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.VBox;

/// Shows the quotas of a project beside their use.
record QuotaPane(ClusterContext context, Subject project) implements Content {
    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var cause =
                context.cluster().image().map(image -> ResourceKinds.PROJECT.find(project, image));
        var catalog =
                new FormCatalog(
                        FormTarget.of(project).orElseThrow(), ConfigKeys.NONE, context.image());
        return DetailPage.of(
                DetailPage.list(
                        context.tasks(),
                        messages,
                        lifetime,
                        cause,
                        () -> ProjectQuota.read(context.server(), project.name()),
                        quota -> row(quota, catalog.key(quota.key()), messages),
                        ""),
                DetailPage.remark(messages.text("forms.quota.hint")));
    }

    private static Node row(ProjectQuota quota, FormKey key, Messages messages) {
        var row =
                new VBox(
                        4,
                        DetailPage.row(
                                Widgets.uncut(messages.text(key.title())),
                                Widgets.uncut(messages.text(quota.text()), "quiet-text")));
        row.setMaxWidth(560);
        quota.share()
                .ifPresent(share -> {
                    var bar = new ProgressBar(share);
                    bar.setMaxWidth(Double.MAX_VALUE);
                    row.getChildren().add(bar);
                });
        return row;
    }
}
