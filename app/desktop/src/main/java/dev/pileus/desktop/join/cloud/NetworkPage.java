package dev.pileus.desktop.join.cloud;

import static dev.pileus.desktop.join.cloud.CloudNodes.id;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.CloudSpec.Network.Kind;
import dev.pileus.cloud.HostReport;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.join.cloud.CloudChoices;
import dev.pileus.model.join.cloud.CloudReview;
import dev.pileus.model.join.cloud.NoticeTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The page for the instances' network and for Ceph's subnets.
final class NetworkPage {
    private static final double SUBNET_WIDTH = 420;

    private final ObjectProperty<CloudChoices> choices;
    private final Messages messages;
    private final Lifetime shown;

    NetworkPage(ObjectProperty<CloudChoices> choices, Messages messages, Lifetime shown) {
        this.choices = choices;
        this.messages = messages;
        this.shown = shown;
    }

    Node draw() {
        var form = new Form(messages, shown);
        if (choices.get().isAddition()) {
            form.explanation(Phrase.of("cloud.network.fixed"))
                    .facts(
                            List.of(
                                    new FactTable.Fact(
                                            "cloud.step.network",
                                            new CloudReview(choices.get()).network())));
        } else {
            addKinds(form);
        }
        var details = new RowBox<Kind>(0, kind -> kind == Kind.FAN ? underlay() : uplinks());
        var obstacles = RowBox.ofRemarks("cloud-obstacles", messages);
        shown.follow(
                choices,
                now -> {
                    var kind = now.spec().network().kind();
                    details.show(
                            kind == Kind.MACVLAN || (kind == Kind.FAN && !now.isAddition())
                                    ? List.of(kind)
                                    : List.of());
                    obstacles.show(now.obstacles().stream().toList());
                });
        form.add(details);
        choices.get()
                .spec()
                .ceph()
                .filter(_ -> !choices.get().isAddition())
                .ifPresent(ceph -> form.add(subnets(ceph)));
        return CloudNodes.page(form.add(obstacles), "cloud-network");
    }

    private void addKinds(Form form) {
        var now = choices.get();
        var chosen = new SimpleObjectProperty<>(now.spec().network().kind());
        form.options(chosen, Stream.of(Kind.values()).map(this::option).toList());
        for (var kind : Kind.values()) {
            if (kind != chosen.get() && now.networkObstacle(kind).isPresent()) {
                form.node().lookup("#" + id("cloud-kind", word(kind))).setDisable(true);
            }
        }
        chosen.addListener((_, _, kind) -> choices.set(choices.get().withNetwork(kind)));
    }

    private Form.Option<Kind> option(Kind kind) {
        var hint =
                choices.get()
                        .networkObstacle(kind)
                        .orElse(Phrase.of("cloud.kind." + word(kind) + ".hint"));
        return new Form.Option<>(
                kind, id("cloud-kind", word(kind)), Phrase.of("cloud.kind." + word(kind)), hint);
    }

    private static String word(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private Node underlay() {
        return subnet(
                "underlay", choices.get().spec().network().underlay(), CloudChoices::withUnderlay);
    }

    private Node subnets(CloudSpec.Ceph ceph) {
        return new HBox(
                24,
                subnet("public", ceph.publicNetwork(), CloudChoices::withPublicNetwork),
                subnet("internal", ceph.internalNetwork(), CloudChoices::withInternalNetwork));
    }

    private Node subnet(
            String name, String value, BiFunction<CloudChoices, String, CloudChoices> edit) {
        var title = Widgets.label(messages.text("cloud.subnet." + name), "field-title");
        var field =
                CloudNodes.field(
                        id("cloud-subnet", name),
                        title.getText(),
                        value,
                        text -> choices.set(edit.apply(choices.get(), text)));
        field.getStyleClass().add("mono");
        var box =
                new VBox(
                        4,
                        title,
                        field,
                        Widgets.paragraph(
                                messages.text("cloud.subnet.hint." + name), "field-note"));
        box.setPrefWidth(SUBNET_WIDTH);
        HBox.setHgrow(box, Priority.ALWAYS);
        return box;
    }

    private Node uplinks() {
        var members = choices.get().spec().members();
        var servers = new VBox();
        for (var member : members) {
            var name = member.name();
            var section =
                    new Section(
                            id("cloud-uplinks", name),
                            name,
                            members.size() <= Section.MOST_UNFOLDED,
                            () -> interfaces(name));
            shown.follow(
                    choices,
                    now -> {
                        var uplink = now.member(name).uplink();
                        section.summarize(
                                uplink.isEmpty() ? messages.text("cloud.network.noUplink") : uplink,
                                uplink.isEmpty() ? Tone.DANGER : Tone.NEUTRAL);
                    });
            servers.getChildren().add(section);
        }
        return servers;
    }

    private Node interfaces(String server) {
        var group = new ToggleGroup();
        var list = new VBox(4);
        list.getStyleClass().add("section-content");
        for (var nic : choices.get().report(server).map(HostReport::nics).orElse(List.of())) {
            var button = new RadioButton(nic.name());
            button.setId(id("cloud-uplink", server, nic.name()));
            button.setMnemonicParsing(false);
            button.setToggleGroup(group);
            button.setSelected(choices.get().member(server).uplink().equals(nic.name()));
            button.setDisable(nic.obstacle().isPresent());
            button.selectedProperty()
                    .addListener((_, _, selected) -> {
                        if (selected) {
                            choices.set(choices.get().withUplink(server, nic.name()));
                        }
                    });
            var reason = nic.obstacle().map(NoticeTexts::of).map(messages::text).orElse("");
            list.getChildren()
                    .add(
                            Widgets.row(
                                    0,
                                    CloudNodes.column(150, button),
                                    CloudNodes.column(
                                            200,
                                            Widgets.paragraph(
                                                    String.join(", ", nic.addresses()), "mono")),
                                    CloudNodes.column(
                                            470, Widgets.paragraph(reason, "field-note"))));
        }
        return list;
    }
}
