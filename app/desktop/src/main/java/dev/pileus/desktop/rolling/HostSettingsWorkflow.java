package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/// The form for the saved [HostSettings] of a cluster, and the test of the access once it is saved.
final class HostSettingsWorkflow extends WizardWorkflow<HostSettingsWorkflow.Page> {
    private static final Phrase TITLE = Phrase.of("services.form.title");

    private static final Phrase TEST = Phrase.of("services.test.step");

    private final Tasks tasks;
    private final HostInputs hosts;
    private final StringProperty gate;
    private final Map<String, BooleanProperty> elsewhere = new TreeMap<>();
    private final Function<HostSettings, Saved> save;
    private final Runnable saved;
    private final Runnable close;

    sealed interface Page {
        record Settings() implements Page {}

        record Test(HostAccessResults results) implements Page {}
    }

    /// The access that has been saved, and the members to test it on.
    record Saved(Hosts hosts, List<HostTarget> members) {}

    /// Creates the form with the present settings.
    ///
    /// @param save blocks
    HostSettingsWorkflow(
            Tasks tasks,
            ClusterImage image,
            HostSettings settings,
            Function<HostSettings, Saved> save,
            Runnable saved,
            Runnable close) {
        super(tasks, new Page.Settings());
        this.tasks = tasks;
        this.save = save;
        this.saved = saved;
        this.close = close;
        hosts =
                new HostInputs(
                        settings.access(),
                        HostCommands.usual(image.server().product())
                                .withStateDirectory(settings.stateDirectory()));
        gate = new SimpleStringProperty(settings.gate());
        HostStatements.subjects(image)
                .forEach(name -> elsewhere.put(name, new SimpleBooleanProperty()));
        settings.elsewhere().forEach(name -> elsewhere.put(name, new SimpleBooleanProperty(true)));
        watch(hosts.typed());
        watch(List.of(gate));
        watch(List.copyOf(elsewhere.values()));
    }

    @Override
    public Phrase title() {
        return TITLE;
    }

    @Override
    protected List<Phrase> steps() {
        return List.of(TITLE, TEST);
    }

    @Override
    protected Phrase step(Page page) {
        return page instanceof Page.Test ? TEST : TITLE;
    }

    @Override
    protected boolean isEnd(Page page) {
        return page instanceof Page.Test;
    }

    @Override
    protected boolean leadsBack(Page page) {
        return true;
    }

    /// Going back ends the test.
    @Override
    protected boolean settlesPagesBefore(Page page) {
        return true;
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        return page instanceof Page.Test(var results)
                ? results.open(new Form(messages, shown))
                : settings(messages, shown);
    }

    private Node settings(Messages messages, Lifetime shown) {
        var form =
                new HostsPage(hosts, messages, shown)
                        .ways(Phrase.of("services.form.here"), Phrase.of("services.form.byHand"))
                        .note(Phrase.of("services.form.note"))
                        .section(Phrase.of("rolling.directory"))
                        .code("services-directory", hosts.stateDirectory, RunWords.NOTHING)
                        .note(Phrase.of("services.form.directory.note"));
        var exceptions = hosts.exceptions.get().keySet().stream().sorted().toList();
        if (!exceptions.isEmpty()) {
            form.note(Phrase.of("rolling.exceptions", RunWords.names(exceptions)));
        }

        if (!elsewhere.isEmpty()) {
            form.section(Phrase.of("services.form.elsewhere"))
                    .ticks("services-elsewhere", elsewhere)
                    .note(Phrase.of("services.form.elsewhere.note"));
        }
        return form.section(Phrase.of("services.form.gate"))
                .code("services-gate", gate, RunWords.NOTHING)
                .note(Phrase.of("services.form.gate.note", "{member}", "{address}"))
                .node();
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return isEnd(page) ? Optional.empty() : Optional.of(Phrase.of("services.form.save"));
    }

    @Override
    protected boolean isComplete(Page page) {
        return !isEnd(page)
                && hosts.isComplete(RollingRequest.Job.REBOOT)
                && !hosts.stateDirectory.get().isBlank();
    }

    @Override
    protected void advance(Page page) {
        var ticked = Set.copyOf(Form.ticked(elsewhere));
        var settings =
                new HostSettings(hosts.access(), hosts.stateDirectory.get(), ticked, gate.get());
        await(Phrase.of("services.form.saving"), () -> save.apply(settings), this::test);
    }

    private void test(Saved access) {
        saved.run();
        if (access.hosts().access().equals(HostAccess.BY_HAND)) {
            close.run();
        } else {
            show(
                    new Page.Test(
                            new HostAccessResults(
                                    access.hosts(),
                                    access.members(),
                                    tasks,
                                    newAttempt(),
                                    failure -> fail(RollingWorkflow.error(failure)))));
        }
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return RollingWorkflow.error(failure);
    }
}
