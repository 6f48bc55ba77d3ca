package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.text.Phrase;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// Makes the forms reachable: as a tab of pages, from menus and from the search.
public record FormTabs(ClusterContext context, ConfigForms forms) {
    private static final String TAB = "configuration";

    /// Registers the tabs, the action and the search until the connection ends.
    public void addTo(Inspector inspector) {
        inspector.addToPage(
                new DetailTab(TAB, Phrase.of("forms.title"), ConfigForms::hasForm, forms::pane),
                context.lifetime());
        inspector.add(
                new DetailTab(
                        "quotas",
                        Phrase.of("forms.section.quotas"),
                        subject ->
                                subject instanceof Entity.Project
                                        && context.image().capabilities().tellsProjectUsage(),
                        project -> new QuotaPane(context, project)),
                context.lifetime());
        context.offer(
                Action.of(
                        "form.edit",
                        Phrase.of("forms.edit"),
                        MaterialDesignT.TUNE,
                        subject -> ConfigForms.hasForm(subject) && !isUnfinished(subject),
                        this::open));
        context.shell()
                .search()
                .add(new FieldSearch(context, forms, this::open), context.lifetime());
    }

    /// Returns whether a pool or network is not created yet; servers refuse to change its common
    /// keys.
    private boolean isUnfinished(Subject subject) {
        return subject instanceof Entity entity
                && DefinitionRequest.presence(entity, context.image().definitions()).isUnfinished();
    }

    private void open(Subject subject) {
        EntitySource.show(subject, context.shell());
        context.shell().views().openPage(subject, TAB);
    }
}
