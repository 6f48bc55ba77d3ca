package dev.pileus.desktop.rolling;

import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.rolling.Hold;
import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.RunMarker;
import dev.pileus.model.rolling.RunState;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;

/// Carries out what the user decides about a run, after a confirmation where it cannot be undone.
record RunDecisions(RollingContext context, RollingSession session) {

    /// Opens the wizard, or shows the run that is in its way.
    ///
    /// @param members those to tick; empty for all
    void start(List<String> members) {
        var shell = context.shell();
        if (session.run.get().filter(run -> !run.hasEnded()).isPresent()
                || session.foreignMarker().isPresent()) {
            shell.views().show(View.Place.ROLLING);
        } else if (!context.refuseIfReadOnly()) {
            WizardDialog.open(
                    shell,
                    context.lifetime(),
                    close ->
                            new RollingWorkflow(
                                    context,
                                    session,
                                    members,
                                    () -> {
                                        close.run();
                                        session.problems.set(List.of());
                                        shell.views().show(View.Place.ROLLING);
                                    }));
        }
    }

    void resume() {
        if (!context.refuseIfReadOnly()) {
            session.request(RollingControl::attach);
        }
    }

    /// Answers a hold. Repeating or omitting a step has to be confirmed.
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
                        context.shell()
                                .tell(WindowNotice.of(Tone.CAUTION, Phrase.of("rolling.outdated")));
                    }
                },
                refusals -> {
                    session.busy.set(false);
                    session.problems.set(refusals);
                });
    }

    /// Opens the form with the ways to the hosts and the commands of a paused run.
    void amend(RunState run) {
        if (!context.refuseIfReadOnly()) {
            WizardDialog.open(
                    context.shell(),
                    context.lifetime(),
                    close -> new AmendWorkflow(context, session, run, close));
        }
    }

    /// Stops a run after saying what that leaves behind. A read-only mark does not prevent the stop
    /// of a run that this console drives.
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

    /// Removes the marker of another console.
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
