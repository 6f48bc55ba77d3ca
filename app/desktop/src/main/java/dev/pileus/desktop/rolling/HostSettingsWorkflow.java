package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.HostSettings;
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
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/// The form for the saved [HostSettings] of a cluster.
final class HostSettingsWorkflow extends WizardWorkflow<ClusterImage> {
    private static final Phrase TITLE = Phrase.of("services.form.title");

    private final HostInputs hosts;
    private final StringProperty gate;
    private final Map<String, BooleanProperty> elsewhere = new TreeMap<>();
    private final Consumer<HostSettings> save;
    private final Runnable saved;

    /// Creates the form with the present settings.
    ///
    /// @param save blocks
    HostSettingsWorkflow(
            Tasks tasks,
            ClusterImage image,
            HostSettings settings,
            Consumer<HostSettings> save,
            Runnable saved) {
        super(tasks, image);
        this.save = save;
        this.saved = saved;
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
        return List.of(TITLE);
    }

    @Override
    protected Phrase step(ClusterImage image) {
        return TITLE;
    }

    @Override
    protected Node open(ClusterImage image, Messages messages, Lifetime shown) {
        var form =
                new HostsPage(hosts, messages, shown)
                        .ways(Phrase.of("services.form.here"), Phrase.of("services.form.byHand"))
                        .section(Phrase.of("rolling.directory"))
                        .code("services-directory", hosts.stateDirectory, RunWords.NOTHING)
                        .note(Phrase.of("services.form.note"));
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
    protected Optional<Phrase> nextTitle(ClusterImage image) {
        return Optional.of(Phrase.of("services.form.save"));
    }

    @Override
    protected boolean isComplete(ClusterImage image) {
        return hosts.isComplete(RollingRequest.Job.REBOOT) && !hosts.stateDirectory.get().isBlank();
    }

    @Override
    protected void advance(ClusterImage image) {
        var ticked = Set.copyOf(Form.ticked(elsewhere));
        var settings =
                new HostSettings(hosts.access(), hosts.stateDirectory.get(), ticked, gate.get());
        await(
                Phrase.of("services.form.saving"),
                () -> {
                    save.accept(settings);
                    return true;
                },
                _ -> saved.run());
    }

    @Override
    protected WizardError explain(ClusterImage image, Throwable failure) {
        return RollingWorkflow.error(failure);
    }
}
