package dev.pileus.desktop.networks;

import dev.pileus.base.IpLiterals;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.networks.AddressBook;
import dev.pileus.model.networks.ForwardKind;
import dev.pileus.model.networks.JsonFields;
import dev.pileus.model.networks.NetworkSurvey;
import dev.pileus.model.networks.PortMarks;
import dev.pileus.model.networks.PortRoute;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.scene.layout.HBox;

/// Asks for an instance's port and the address at which to publish it, and shows the mark that the
/// port will have. On a bridge, the forward goes to the instance's member.
final class PublishPortWorkflow extends FormWorkflow {
    private static final ForwardKind KIND = ForwardKind.INSTANCE;

    private final ClusterContext context;
    private final NetworkSurvey survey;
    private final Consumer<PlanRequest> finished;
    private final TreeMap<String, AddressBook.Holding> targets = new TreeMap<>();
    private final StringProperty target = new SimpleStringProperty("");
    private final StringProperty port = new SimpleStringProperty("");
    private final StringProperty protocol = new SimpleStringProperty("tcp");
    private final StringProperty listenAddress = new SimpleStringProperty("");
    private final StringProperty listenPort = new SimpleStringProperty("");

    PublishPortWorkflow(
            ClusterContext context, NetworkSurvey survey, Consumer<PlanRequest> finished) {
        super(
                context.tasks(),
                Phrase.of("networks.title.publish", survey.network().name()),
                Phrase.of("acl.review"));
        this.context = context;
        this.survey = survey;
        this.finished = finished;
        survey.book().holdings().stream()
                .filter(one -> one.nic().isPresent())
                .forEach(one -> targets.put(one.name() + " · " + one.address(), one));
        targets.entrySet().stream()
                .min(Comparator.comparing(entry -> !isRunning(entry.getValue())))
                .ifPresent(entry -> target.set(entry.getKey()));
        watch(List.of(target, port, protocol, listenAddress, listenPort));
    }

    private static boolean isRunning(AddressBook.Holding holding) {
        return holding.nic().filter(nic -> nic.instance().isRunning()).isPresent();
    }

    /// Says which listen addresses a network can have.
    static Phrase listenHint(NetworkSurvey survey) {
        if (survey.network().type().equals("bridge")) {
            return Phrase.of("networks.hint.bridge");
        }
        return survey.uplinkRoutes().isEmpty()
                ? Phrase.of("networks.hint.uplink")
                : Phrase.of("networks.hint.routes", survey.uplinkRoutes());
    }

    @Override
    protected void fill(Form form) {
        if (targets.isEmpty()) {
            form.explanation(Phrase.of("networks.none.targets"));
            return;
        }
        var suggested = FXCollections.observableArrayList(listenAddresses());
        target.subscribe(() -> suggested.setAll(listenAddresses()));
        form.add(
                        field(form, "instance")
                                .select("publish-target", target, List.copyOf(targets.keySet()))
                                .note(this::addressNote, target)
                                .node())
                .add(
                        new HBox(
                                10,
                                field(form, "port")
                                        .text("publish-port", port, Phrase.verbatim(""))
                                        .node(),
                                field(form, "protocol")
                                        .select("publish-protocol", protocol, List.of("tcp", "udp"))
                                        .node()))
                .add(
                        new HBox(
                                10,
                                field(form, "listen_address")
                                        .suggesting("publish-address", listenAddress, suggested)
                                        .node(),
                                field(form, "listen_port")
                                        .text(
                                                "publish-listen-port",
                                                listenPort,
                                                Phrase.of("networks.field.same"))
                                        .node()))
                .note(listenHint(survey))
                .note(this::forecast, target, port, protocol, listenAddress, listenPort);
    }

    /// Returns the listen addresses in use and, on a bridge, the address of the instance's member.
    private List<String> listenAddresses() {
        var used = KIND.on(survey.network(), survey.image()).stream().map(item -> item.id().name());
        var own =
                survey.image()
                        .member(chosen().member())
                        .filter(_ -> survey.network().type().equals("bridge"))
                        .map(PortRoute::hostOf)
                        .filter(host -> IpLiterals.parse(host).isPresent());
        return Stream.concat(used, own.stream()).distinct().toList();
    }

    private static Form field(Form form, String key) {
        return form.part().section(Phrase.of("networks.field." + key));
    }

    private AddressBook.Holding chosen() {
        return Objects.requireNonNull(targets.get(target.get()));
    }

    private Note addressNote() {
        return new Note(
                Tone.NEUTRAL,
                chosen().type().equals("dynamic")
                        ? Phrase.of("networks.hint.dynamic")
                        : Phrase.verbatim(""));
    }

    private Note forecast() {
        if (!isFilled()) {
            return Note.NONE;
        }
        return fault().map(why -> new Note(Tone.DANGER, why))
                .orElseGet(() -> {
                    var mark =
                            new PortMarks(survey).of(PortRoute.of(id(), entry(), List.of(entry())));
                    return new Note(mark.tone(), mark.headline());
                });
    }

    private ForwardKind.Id id() {
        return KIND.id(survey.network(), listenAddress.get(), chosen().member());
    }

    private JsonFields entry() {
        return JsonFields.EMPTY
                .with("protocol", protocol.get())
                .with("listen_port", listenPort.get().isBlank() ? port.get() : listenPort.get())
                .with("target_address", chosen().address())
                .with("target_port", port.get());
    }

    private Optional<Phrase> fault() {
        var present =
                KIND.find(id(), survey.image())
                        .map(KIND::writable)
                        .orElse(ForwardKind.Update.EMPTY);
        return KIND.fault(id(), present.with(entry()), survey.network());
    }

    private boolean isFilled() {
        return !port.get().isBlank() && !listenAddress.get().isBlank();
    }

    @Override
    protected boolean isComplete() {
        return isFilled() && fault().isEmpty();
    }

    @Override
    protected void finish() {
        var id = id();
        var entry = entry();
        await(
                Phrase.of("acl.reading", id.title()),
                () -> KIND.publish(context.server(), id, entry),
                request -> {
                    stop();
                    finished.accept(request);
                });
    }
}
