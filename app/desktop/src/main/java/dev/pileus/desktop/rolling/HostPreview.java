package dev.pileus.desktop.rolling;

import dev.pileus.api.ClusterMember;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.hosts.HostAccess.Host;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.rolling.plan.HostScript;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Previews the commands that one member's host will run, and lets the user override that host's
/// access method and SSH destination.
final class HostPreview {
    private final HostInputs inputs;
    private final Messages messages;
    private final Lifetime lifetime;
    private final ObjectProperty<Optional<Way>> way = new SimpleObjectProperty<>(Optional.empty());
    private final StringProperty destination = new SimpleStringProperty("");

    /// Whether the fields are being loaded for a newly selected member, so that their changes must
    /// not be stored as user edits.
    private boolean filling;

    HostPreview(HostInputs inputs, Messages messages, Lifetime lifetime) {
        this.inputs = inputs;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    /// Builds the panel with a member selector and the commands that the selected member's host
    /// will run.
    ///
    /// @param members the members to choose from; at least one
    Node of(RollingRequest request, List<ClusterMember> members) {
        var member = new SimpleObjectProperty<>(members.getFirst());
        lifetime.follow(member, this::fill);
        way.addListener((_, _, _) -> store(member.get()));
        destination.addListener((_, _, _) -> store(member.get()));
        var ways =
                Stream.concat(
                        Stream.of(Optional.<Way>empty()),
                        Stream.of(Way.values()).map(Optional::of));
        var own =
                new Form(messages, lifetime)
                        .code("rolling-own-destination", destination, RunWords.NOTHING)
                        .node();
        lifetime.follow(way, now -> Widgets.show(own, now.equals(Optional.of(Way.SSH))));
        var script = new VBox(3);
        script.setId("rolling-preview");
        script.getStyleClass().add("command-box");
        Runnable update =
                () ->
                        draw(
                                HostScript.preview(
                                        request.with(inputs.access()).with(inputs.commands()),
                                        member.get()),
                                script);
        inputs.typed().forEach(input -> lifetime.follow(input, _ -> update.run()));
        lifetime.follow(member, _ -> update.run());
        var page =
                new Form(messages, lifetime)
                        .section(Phrase.of("rolling.preview"))
                        .add(
                                RollingNodes.select(
                                        "rolling-previewed",
                                        member,
                                        members,
                                        ClusterMember::serverName,
                                        lifetime))
                        .add(
                                RollingNodes.select(
                                        "rolling-own-way",
                                        way,
                                        ways.toList(),
                                        this::title,
                                        lifetime))
                        .add(own)
                        .add(script)
                        .note(() -> new Note(Tone.NEUTRAL, exceptions()), inputs.exceptions);
        return RollingNodes.styled(page.node());
    }

    private Phrase exceptions() {
        var names = inputs.exceptions.get().keySet().stream().sorted().toList();
        return names.isEmpty()
                ? RunWords.NOTHING
                : Phrase.of("rolling.exceptions", RunWords.names(names));
    }

    private String title(Optional<Way> one) {
        return one.map(own ->
                        messages.text(
                                "rolling.way.own",
                                messages.text("rolling.way." + RunWords.word(own))))
                .orElseGet(() -> messages.text("rolling.way.usual"));
    }

    private void fill(ClusterMember member) {
        var own = Optional.ofNullable(inputs.exceptions.get().get(member.serverName()));
        filling = true;
        way.set(own.map(Host::way));
        destination.set(
                own.map(Host::destination)
                        .filter(text -> !text.isEmpty())
                        .orElseGet(inputs.destination::get));
        filling = false;
    }

    private void store(ClusterMember member) {
        var host = way.get().map(own -> HostInputs.host(own, destination.get()));
        if (!filling) {
            inputs.except(member.serverName(), host);
        }
    }

    private void draw(HostScript script, VBox place) {
        place.getChildren().setAll(Widgets.paragraph(messages.text(script.way()), "mono"));
        for (var line : script.lines()) {
            var title =
                    line.step() == Step.BACKUP
                            ? Phrase.of("rolling.preview.backup")
                            : RunWords.step(line.step());
            place.getChildren()
                    .addAll(
                            Widgets.label(messages.text(title), "script-step"),
                            Widgets.paragraph(line.command(), "mono"));
        }
    }
}
