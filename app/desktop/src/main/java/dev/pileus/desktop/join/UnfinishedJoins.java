package dev.pileus.desktop.join;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.join.run.JoinIntent;
import dev.pileus.model.join.run.JoinJournal;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Offers to continue the joins and replacements that this computer has left unfinished, by a
/// notice and an action for each. FX thread only.
final class UnfinishedJoins {
    private final ClusterContext context;
    private final Path configuration;
    private List<JoinIntent> intents = List.of();
    private Lifetime offered = new Lifetime();

    UnfinishedJoins(ClusterContext context, Path configuration) {
        this.context = context;
        this.configuration = configuration;
    }

    /// Reads the journals once the cluster is known, and after each join or replacement.
    void watch() {
        context.lifetime()
                .follow(
                        context.cluster()
                                .image()
                                .map(image ->
                                        image.server().environment().certificateFingerprint()),
                        _ -> read());
        context.plans()
                .onEnd(subject -> {
                    if (subject instanceof Entity.ExpectedMember) {
                        read();
                    }
                });
    }

    /// Returns the form values of a member's unfinished replacement.
    Optional<MembershipInputs> replacementOf(String member) {
        return intents.stream()
                .filter(intent -> intent.replaces() && intent.name().equals(member))
                .findFirst()
                .map(this::inputs);
    }

    private MembershipInputs inputs(JoinIntent intent) {
        return MembershipInputs.continuing(
                context.image(), configuration, MembershipRequest.continuing(intent));
    }

    private void read() {
        var image = context.image();
        offered.close();
        offered = context.lifetime().child();
        context.tasks()
                .start(
                        "read the unfinished joins",
                        offered,
                        () -> JoinJournal.unfinished(configuration, image),
                        entries -> {
                            intents = entries.stream().map(JoinJournal.Entry::intent).toList();
                            intents.forEach(this::offer);
                        },
                        context::report);
    }

    private void offer(JoinIntent intent) {
        var shell = context.shell();
        var name = intent.name();
        var id = "member.continue." + name;
        var title =
                Phrase.of(intent.replaces() ? "join.continue.replace" : "join.continue.join", name);
        shell.actions()
                .add(
                        Action.of(
                                        id,
                                        title,
                                        MaterialDesignP.PLAY,
                                        Entity.Console.class::isInstance,
                                        _ ->
                                                MembershipWorkflow.start(
                                                        context, inputs(intent), List.of()))
                                .needs(Right.ADMINISTER)
                                .unless(_ -> running(name)),
                        offered);
        var notice =
                new WindowNotice(
                        Tone.CAUTION,
                        Phrase.of(
                                intent.replaces()
                                        ? "join.unfinished.replace"
                                        : "join.unfinished.join",
                                name),
                        WindowNotice.Choice.of(shell.actions(), id).stream().toList());
        // As the oldest notice, it does not hide the one that tells why a run has failed.
        shell.notices().addFirst(notice);
        offered.atEnd(() -> shell.notices().remove(notice));
    }

    /// Returns the hindrance while this window joins or replaces a member.
    Optional<Phrase> running(String member) {
        return Optional.of(Phrase.of("join.running", member))
                .filter(_ -> context.plans().isChanging(new Entity.ExpectedMember(member)));
    }
}
