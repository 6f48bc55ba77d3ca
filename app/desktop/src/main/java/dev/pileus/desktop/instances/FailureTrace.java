package dev.pileus.desktop.instances;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.files.StartLog;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Shows why a stopped instance did not start: from this connection's last change, or else from the
/// container's log, which also covers starts by other clients.
final class FailureTrace {
    private final ClusterContext context;
    private final Subject subject;
    private final Messages messages;
    private final Lifetime shown;
    private final Label text = Widgets.uncut("", "verdict-advice");
    private final VBox box = Widgets.styled(new VBox(6, text), "verdict", Tone.DANGER.styleClass());
    private Lifetime reading;

    /// What the trace depends on; a change reads the log again.
    private record Causes(Optional<Instance> stopped, Optional<Phrase> failedChange) {}

    FailureTrace(ClusterContext context, Subject subject, Messages messages, Lifetime shown) {
        this.context = context;
        this.subject = subject;
        this.messages = messages;
        this.shown = shown;
        reading = shown.child();
    }

    Node open() {
        box.setId("start-failure");
        box.getChildren()
                .add(
                        Widgets.link(
                                "start-failure-log",
                                messages.text("page.start.log"),
                                () -> context.shell().views().openPage(subject, InstanceTabs.LOG)));
        shown.follow(context.cluster().image().map(this::causes), this::update);
        return box;
    }

    private Causes causes(ClusterImage image) {
        return new Causes(
                image.instancesOf(subject).stream().filter(one -> !one.isUp()).findFirst(),
                context.plans()
                        .lastOutcome(subject)
                        .filter(outcome -> !outcome.isDone())
                        .map(outcome -> outcome.summary()));
    }

    private void update(Causes causes) {
        reading.close();
        reading = shown.child();
        Widgets.show(box, false);
        causes.stopped()
                .ifPresent(instance ->
                        causes.failedChange().ifPresentOrElse(this::show, () -> read(instance)));
    }

    private void read(Instance instance) {
        if (instance.isVirtualMachine()) {
            return;
        }
        context.tasks()
                .start(
                        "read a start log",
                        reading,
                        () ->
                                StartLog.failure(
                                        context.server()
                                                .instances()
                                                .log(
                                                        instance.project(),
                                                        instance.name(),
                                                        StartLog.nameFor(instance))),
                        errors ->
                                errors.ifPresent(
                                        lines -> show(Phrase.of("page.start.failed", lines))),
                        _ -> {
                            // An instance that was never started has no log. The Logs tab reports
                            // other faults.
                        });
    }

    private void show(Phrase words) {
        text.setText(messages.text(words));
        Widgets.show(box, true);
    }
}
