package dev.pileus.desktop.join.formation;

import dev.pileus.api.Server;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.join.token.NewCluster;
import dev.pileus.model.text.Phrase;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Form for the name, addresses, storage and network of a new cluster's first member.
final class FormationWorkflow extends FormWorkflow {
    private static final String ADDRESS = "core.https_address";
    private static final String PORT = ":8443";
    private static final String NONE = "—";

    private final Present present;
    private final Consumer<NewCluster> finished;
    private final StringProperty name = new SimpleStringProperty();
    private final StringProperty address = new SimpleStringProperty();
    private final StringProperty clusterAddress = new SimpleStringProperty("");
    private final StringProperty pool = new SimpleStringProperty(NONE);
    private final StringProperty bridge = new SimpleStringProperty("");

    /// The server's existing configuration.
    ///
    /// @param asked the endpoint at which this console reaches the server
    /// @param unused an existing pool for the default profile's root disk, if the profile has none
    record Present(
            Server server,
            Endpoint asked,
            boolean hasPool,
            Optional<String> unused,
            boolean hasNetwork) {}

    /// Creates the form for a new cluster, prefilled from the standalone server's configuration.
    ///
    /// @param finished receives the settings of the new cluster
    FormationWorkflow(Present present, Tasks tasks, Consumer<NewCluster> finished) {
        super(tasks, Phrase.of("formation.form"), Phrase.of("formation.next"));
        this.present = present;
        this.finished = finished;
        name.set(present.server().environment().serverName());
        address.set(address(present.server(), present.asked()));
        if (!present.hasPool()) {
            pool.set(drivers().getFirst());
        }
        watch(List.of(name, address, clusterAddress, pool, bridge));
    }

    /// Accepts `HOST:PORT`, but no wildcard address, which other members could not connect to.
    private static boolean isConcrete(String text) {
        return !text.contains("/")
                && text.matches("(\\[.*]|[^:]+):\\d+")
                && HostAddress.tryParse(text)
                        .filter(address ->
                                address.ip().filter(InetAddress::isAnyLocalAddress).isEmpty())
                        .isPresent();
    }

    /// Returns the address to suggest: the configured one unless it is a wildcard, else preferably
    /// the one this console uses, since the server stops listening on the others.
    private static String address(Server server, Endpoint asked) {
        var set = server.config().getOrDefault(ADDRESS, "");
        var known =
                server.environment().addresses().stream()
                        .filter(FormationWorkflow::isConcrete)
                        .toList();
        return isConcrete(set)
                ? set
                : known.stream()
                        .filter(one -> asked.equals(Endpoint.parse(one)))
                        .findFirst()
                        .or(() -> known.stream().findFirst())
                        .orElse(server.environment().serverName() + PORT);
    }

    /// Returns the supported local storage drivers, the preferred one first, and a "none" entry.
    private List<String> drivers() {
        var drivers =
                new ArrayList<>(Capabilities.of(present.server()).storage().localStorageDrivers());
        drivers.add(NONE);
        return drivers;
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("formation.name"))
                .text("formation-name", name, Phrase.verbatim(""))
                .note(
                        () ->
                                NewCluster.canBeCalled(name.get().strip())
                                        ? Note.NONE
                                        : Note.danger("join.name.bad"),
                        name)
                .section(Phrase.of("formation.address"))
                .code("formation-address", address, Phrase.of("join.address.prompt"))
                .note(
                        () ->
                                isConcrete(address.get().strip())
                                        ? Note.neutral("formation.address.note")
                                        : Note.danger("formation.address.bad"),
                        address)
                .section(Phrase.of("formation.clusterAddress"))
                .code(
                        "formation-cluster-address",
                        clusterAddress,
                        Phrase.of("formation.clusterAddress.prompt"))
                .note(
                        () ->
                                clusterAddress.get().isBlank()
                                                || isConcrete(clusterAddress.get().strip())
                                        ? Note.NONE
                                        : Note.danger("formation.address.bad"),
                        clusterAddress);
        if (!present.hasPool()) {
            form.section(Phrase.of("formation.pool")).select("formation-pool", pool, drivers());
        }
        if (!present.hasNetwork()) {
            form.section(Phrase.of("formation.bridge"))
                    .code("formation-bridge", bridge, Phrase.of("formation.bridge.prompt"))
                    .note(
                            () ->
                                    isInterface(bridge.get().strip())
                                            ? Note.NONE
                                            : Note.danger("formation.bridge.bad"),
                            bridge);
        }
        form.section(Phrase.of("formation.preseed"))
                .changing(
                        "formation-preseed",
                        () -> {
                            var preseed = wanted().preseed(present.server());
                            return Optional.of(
                                    CopyBox.savable(
                                            form.messages(), preseed, preseed, "cluster.yaml"));
                        },
                        name,
                        address,
                        clusterAddress,
                        pool,
                        bridge);
    }

    /// Accepts an empty name or an interface name within the kernel's limit of 15 characters.
    private static boolean isInterface(String name) {
        return name.matches("|[A-Za-z0-9][A-Za-z0-9._-]{1,14}");
    }

    private NewCluster wanted() {
        var driver = pool.get().equals(NONE) ? "" : pool.get();
        return new NewCluster(
                name.get().strip(),
                address.get().strip(),
                clusterAddress.get().strip(),
                driver,
                driver.isEmpty() ? present.unused().orElse("") : NewCluster.POOL,
                bridge.get().strip());
    }

    @Override
    protected boolean isComplete() {
        var wanted = wanted();
        return NewCluster.canBeCalled(wanted.name())
                && isInterface(wanted.bridge())
                && isConcrete(wanted.address())
                && (wanted.clusterAddress().isEmpty() || isConcrete(wanted.clusterAddress()));
    }

    @Override
    protected void finish() {
        finished.accept(wanted());
    }
}
