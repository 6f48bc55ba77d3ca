package dev.pileus.desktop.definitions;

import dev.pileus.api.Network.NetworkState;
import dev.pileus.client.ClientException;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.networks.AbsentInterface;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.property.SimpleLongProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/// The tab with a network's state on each member. No event reports a change, so it is polled while
/// it is shown.
final class NetworkTabs {
    private static final Duration POLL_INTERVAL = Duration.seconds(2);

    /// The time added to the polling interval for each member, since each poll queries every
    /// member.
    private static final Duration PER_MEMBER = Duration.millis(50);

    private final ClusterContext context;

    NetworkTabs(ClusterContext context) {
        this.context = context;
    }

    /// Adds a network's state tab to the inspector, until the connection ends.
    void addTo(Inspector inspector) {
        inspector.add(tab(), context.lifetime());
    }

    private DetailTab tab() {
        return new DetailTab(
                "traffic",
                Phrase.of("definitions.traffic"),
                Entity.Network.class::isInstance,
                network ->
                        (messages, shown) ->
                                DetailPage.of(
                                        DetailPage.list(
                                                context.tasks(),
                                                messages,
                                                shown,
                                                ticks(shown),
                                                () -> states((Entity.Network) network),
                                                value -> state(value, messages),
                                                messages.text("definitions.traffic.none"))));
    }

    private ObservableValue<Number> ticks(Lifetime shown) {
        var ticks = new SimpleLongProperty();
        var interval = POLL_INTERVAL.add(PER_MEMBER.multiply(context.image().members().size()));
        var timer = new Timeline(new KeyFrame(interval, _ -> ticks.set(ticks.get() + 1)));
        timer.setCycleCount(Animation.INDEFINITE);
        timer.play();
        shown.atEnd(timer::stop);
        return ticks;
    }

    /// A network's link state and traffic counters on one member.
    private record LinkState(String member, Tone tone, List<Phrase> lines) {}

    private List<LinkState> states(Entity.Network network) {
        var image = context.image();
        if (image.members().isEmpty()) {
            return List.of(read(network, image.server().environment().serverName(), ""));
        }
        return Reads.each(image.members(), member -> Stream.of(read(network, member)));
    }

    private LinkState read(Entity.Network network, MemberImage member) {
        return member.isSilent()
                ? new LinkState(member.name(), Tone.DANGER, List.of(States.name(member)))
                : read(network, member.name(), member.name());
    }

    /// Reads a network's link state and traffic counters on one member.
    ///
    /// @param target the member to query; empty on a standalone server
    private LinkState read(Entity.Network network, String member, String target) {
        var networks = context.server().networks();
        try {
            // Servers report any interface of that name, even one that made the creation fail.
            if (DefinitionRequest.presence(network, context.image().definitions()).isUnfinished()) {
                var status = networks.getAt(network.project(), target, network.name()).status();
                var tone = States.defined(status);
                if (tone != Tone.OK) {
                    return new LinkState(member, tone, List.of(States.definition(status)));
                }
            }
            var state = networks.state(network.project(), network.name(), target);
            boolean up = state.state().equals("up");
            return new LinkState(member, up ? Tone.OK : Tone.CAUTION, lines(state, up));
        } catch (ClientException failure) {
            var image = context.image();
            var why =
                    image.definitions()
                            .network(network.project(), network.name())
                            .filter(_ -> failure.isNotFound())
                            .map(listed -> AbsentInterface.of(listed, target, image))
                            .orElse(new Remark(Tone.DANGER, ErrorTexts.of(failure)));
            return new LinkState(member, why.tone(), List.of(why.headline()));
        }
    }

    private static List<Phrase> lines(NetworkState state, boolean up) {
        var link =
                Phrase.of(
                        up ? "definitions.traffic.up" : "definitions.traffic.down",
                        Integer.toString(state.mtu()));
        // OVN networks have no counters.
        return state.counters() == null
                ? List.of(link)
                : List.of(
                        link,
                        Phrase.of(
                                "definitions.traffic.amount",
                                new Phrase.Bytes(state.counters().bytesReceived()),
                                new Phrase.Bytes(state.counters().bytesSent())));
    }

    private static Node state(LinkState state, Messages messages) {
        var dot = Widgets.dot(state.tone());
        var name = new Label(state.member(), dot);
        name.setGraphicTextGap(8);
        return new VBox(
                name, DetailPage.remark(messages.text(new Phrase.Joined("\n", state.lines()))));
    }
}
