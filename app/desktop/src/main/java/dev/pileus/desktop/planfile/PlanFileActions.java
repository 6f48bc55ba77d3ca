package dev.pileus.desktop.planfile;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.FileDialogs;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.planfile.AppliedPlans;
import dev.pileus.model.planfile.PlanApplication;
import dev.pileus.model.planfile.PlanFileException;
import dev.pileus.model.planfile.PlanFormat;
import dev.pileus.model.planfile.PlannedCluster;
import dev.pileus.model.planfile.SavedPlan;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Saves plans as files and opens them. For the FX thread.
public final class PlanFileActions {
    private final ClusterContext context;
    private final ConnectServices services;
    private final Chooser chooser;

    /// Asks the user for a file.
    interface Chooser {
        /// Returns the chosen file; empty if the user cancels.
        ///
        /// @param suggested the name of a file to write; empty to choose an existing one
        Optional<Path> choose(Messages messages, String suggested);
    }

    private record Opened(PlanApplication application, PlanFacts facts) {}

    public PlanFileActions(ClusterContext context, ConnectServices services) {
        this(context, services, PlanFileActions::askSystem);
    }

    PlanFileActions(ClusterContext context, ConnectServices services, Chooser chooser) {
        this.context = context;
        this.services = services;
        this.chooser = chooser;
    }

    /// Enables the plan dialog's Save button, and registers the action that opens a plan file until
    /// the connection ends.
    public void offer() {
        context.plans().saveWith(this::save);
        context.offer(
                Action.of(
                        "planfile.open",
                        Phrase.of("planfile.open"),
                        MaterialDesignF.FILE_DOCUMENT_OUTLINE,
                        Entity.Console.class::isInstance,
                        _ -> {
                            if (!context.plans().refuseIfReadOnly()) {
                                chooser.choose(messages(), "").ifPresent(this::open);
                            }
                        }));
    }

    /// Saves a request's plan to a file. Computes the plan before asking for the file name, since
    /// the cluster may change meanwhile.
    private void save(PlanRequest request, PlanFacts facts, Consumer<Remark> result) {
        var image = context.image();
        var name = context.clusterName();
        var messages = messages();
        context.start(
                "plan for a file",
                () ->
                        SavedPlan.of(
                                request,
                                facts.at(image),
                                PlannedCluster.of(name, context.connection(), image),
                                messages),
                plan ->
                        chooser.choose(messages, plan.suggestedName())
                                .ifPresent(file -> write(plan, file, result)),
                refused -> result.accept(new Remark(Tone.CAUTION, words(refused))));
    }

    private void write(SavedPlan plan, Path file, Consumer<Remark> result) {
        context.start(
                "save a plan",
                () -> {
                    PlanFormat.save(plan, file);
                    return new Remark(
                            Tone.OK,
                            Phrase.of("planfile.saved", file.toString()),
                            Phrase.of("planfile.saved.detail"));
                },
                result,
                failure -> result.accept(new Remark(Tone.DANGER, words(failure))));
    }

    private void open(Path file) {
        var image = context.image();
        var sources = context.plans().sources();
        var applied = new AppliedPlans(services.book().directory(), services.time());
        context.start(
                "open a plan",
                () -> {
                    var plan = PlanFormat.open(file);
                    var application = new PlanApplication(plan, applied, false);
                    application.verifyCluster(image);
                    return new Opened(application, Planner.read(plan.request(), sources, image));
                },
                opened -> context.plans().propose(opened.application(), opened.facts()),
                failure -> context.shell().tell(Tone.DANGER, words(failure)));
    }

    private static Phrase words(Throwable failure) {
        return failure instanceof PlanFileException known ? known.words() : ErrorTexts.of(failure);
    }

    private Messages messages() {
        return context.shell().messages().get();
    }

    private static Optional<Path> askSystem(Messages messages, String suggested) {
        var dialog =
                FileDialogs.suggesting(
                        messages.text(suggested.isEmpty() ? "planfile.open" : "planfile.save"),
                        suggested);
        dialog.getExtensionFilters()
                .add(
                        new FileChooser.ExtensionFilter(
                                messages.text("planfile.type"), "*.yaml", "*.yml"));
        dialog.getExtensionFilters()
                .add(new FileChooser.ExtensionFilter(messages.text("planfile.type.all"), "*"));
        var owner = Window.getWindows().stream().findFirst().orElse(null);
        return Optional.ofNullable(
                        suggested.isEmpty()
                                ? dialog.showOpenDialog(owner)
                                : dialog.showSaveDialog(owner))
                .map(File::toPath);
    }
}
