package dev.pileus.desktop.rolling;

import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Carries out the user's commands for a rolling run, such as start, resume and stop, and asks for
/// confirmation if they cannot be undone.
record RunDecisions(RollingContext context, RollingSession session) {

    /// Opens the rolling maintenance wizard, or shows the unfinished run that prevents a new one.
    ///
    /// @param members the members to tick; empty for all
    void start(List<String> members) {
        start(members, _ -> {});
    }

    /// Does the same, and lets `preset` change the new wizard's input before it is shown.
    void start(List<String> members, Consumer<RollingWorkflow.Draft> preset) {
        var shell = context.shell();
        if (session.run.get().filter(run -> !run.hasEnded()).isPresent()
                || session.foreignMarker().isPresent()) {
            shell.views().show(View.Place.ROLLING);
        } else if (!context.refuseIfReadOnly()) {
            WizardDialog.open(
                    shell,
                    context.lifetime(),
                    close -> {
                        var wizard =
                                new RollingWorkflow(
                                        context, session, members, () -> showStarted(close));
                        session.draft.ifPresent(preset);
                        return wizard;
                    });
        }
    }

    private void showStarted(Runnable closeWizard) {
        closeWizard.run();
        session.problems.set(List.of());
        context.shell().views().show(View.Place.ROLLING);
    }

    void resume() {
        if (!context.refuseIfReadOnly()) {
            session.request(RollingControl::attach);
        }
    }

    /// Passes the user's choice for a paused run to the runner. Retrying or skipping a step must be
    /// confirmed first.
    void choose(Hold hold, Hold.Choice choice) {
        if (session.busy.get() || context.refuseIfReadOnly()) {
            return;
        }
        if (choice != Hold.Choice.RETRY && choice != Hold.Choice.SKIP) {
            answer(hold, choice);
            return;
        }
        var title = RunWords.choice(hold, choice);
        new Confirmation(
                        title,
                        Phrase.of(
                                choice == Hold.Choice.RETRY
                                        ? "rolling.confirm.retry"
                                        : "rolling.confirm.skip",
                                RunWords.step(hold.step()),
                                RunWords.names(hold.members())),
                        List.of(hold.reason()),
                        Optional.empty(),
                        title)
                .show(context, () -> answer(hold, choice));
    }

    private void answer(Hold hold, Hold.Choice choice) {
        session.busy.set(true);
        session.problems.set(List.of());
        session.call(
                runner -> runner.choose(hold, choice),
                taken -> {
                    session.busy.set(false);
                    if (!taken) {
                        context.shell().tell(Tone.CAUTION, Phrase.of("rolling.outdated"));
                    }
                },
                refusals -> {
                    session.busy.set(false);
                    session.problems.set(refusals);
                });
    }

    /// Opens the form that corrects the host access settings and the commands of a paused run.
    void amend(RunState run) {
        if (!context.refuseIfReadOnly()) {
            WizardDialog.open(
                    context.shell(),
                    context.lifetime(),
                    close -> new AmendWorkflow(context, session, run, close));
        }
    }

    /// Stops a run after a confirmation that lists what the stop leaves behind. A run that this
    /// console executes can be stopped even on a read-only connection.
    void stop(RunState run) {
        if (RollingSession.isDriven(run) || !context.refuseIfReadOnly()) {
            new Confirmation(
                            Phrase.of("rolling.stop.title"),
                            Phrase.of("rolling.stop.explanation"),
                            run.leftBehind(),
                            Optional.empty(),
                            Phrase.of("rolling.stop.do"))
                    .show(context, () -> session.request(RollingControl::stop));
        }
    }

    /// Removes another console's run marker from the cluster, after a confirmation.
    void release(RunMarker marker) {
        if (context.refuseIfReadOnly()) {
            return;
        }
        var production = context.production().get();
        new Confirmation(
                        Phrase.of("rolling.release.title"),
                        Phrase.of("rolling.release.explanation", marker.holder()),
                        List.of(),
                        production,
                        Phrase.of("rolling.release.do"))
                .show(
                        context,
                        () ->
                                session.request(
                                        runner -> runner.release(marker, production.isPresent())));
    }
}
