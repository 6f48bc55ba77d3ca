package dev.pileus.desktop.repair;

import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.repair.AdminCommands;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.MemberShell;
import java.util.List;
import java.util.Locale;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form values that describe how to run commands on a member whose API may be down.
final class MemberAccess {
    static final List<Product> PRODUCTS = List.of(Product.INCUS, Product.LXD, Product.PILEUS);

    private final Server server;
    private final List<Endpoint> endpoints;

    /// The title of the selected server product, one of [#PRODUCTS].
    final StringProperty product = new SimpleStringProperty();

    /// The name of the member that the user wants to inspect; empty to detect it from the database
    /// on the host.
    final StringProperty member = new SimpleStringProperty("");

    final ObjectProperty<Way> way = new SimpleObjectProperty<>(Way.HERE);
    final StringProperty host = new SimpleStringProperty("");
    final StringProperty admin = new SimpleStringProperty();
    final StringProperty directory = new SimpleStringProperty();
    final StringProperty stop = new SimpleStringProperty();
    final StringProperty start = new SimpleStringProperty();

    /// How commands reach the member's host: run on this computer, over SSH, or by the user.
    enum Way {
        HERE,
        SSH,
        BY_HAND
    }

    MemberAccess(ClusterConnection connection) {
        this.server = connection.server();
        this.endpoints = connection.api().endpoints();
        product.set(guess(server.product(), endpoints.getFirst()).title());
        product.addListener(_ -> propose());
        propose();
    }

    List<Observable> typed() {
        return List.of(member, way, host, admin, directory, stop, start);
    }

    boolean isComplete() {
        return way.get() != Way.SSH || !host.get().isBlank();
    }

    /// Returns the reported product or, if the server has never responded, guesses it from the
    /// endpoint.
    private static Product guess(Product told, Endpoint endpoint) {
        return told == Product.UNKNOWN
                ? PRODUCTS.stream()
                        .filter(one ->
                                endpoint.toString().contains(one.title().toLowerCase(Locale.ROOT)))
                        .findFirst()
                        .orElse(Product.INCUS)
                : told;
    }

    private Product product() {
        return PRODUCTS.stream()
                .filter(one -> one.title().equals(product.get()))
                .findFirst()
                .orElse(Product.INCUS);
    }

    private void propose() {
        var usual = AdminCommands.usual(product());
        admin.set(usual.admin());
        directory.set(usual.stateDirectory());
        stop.set(usual.stop());
        start.set(usual.start());
        switch (endpoints.getFirst()) {
            case Endpoint.Unix(var socket) -> directory.set(usual.behind(socket).stateDirectory());
            case Endpoint.Https _ -> {
                way.set(Way.SSH);
                host.set(hosts().getFirst());
            }
        }
    }

    /// Suggests SSH destinations, one per host of the HTTPS endpoints.
    List<String> hosts() {
        return endpoints.stream()
                .filter(Endpoint.Https.class::isInstance)
                .map(Endpoint.Https.class::cast)
                .map(endpoint -> "root@" + endpoint.host())
                .distinct()
                .toList();
    }

    /// Returns whether the server's product (Incus, LXD or Pileus) is unknown, so that the user
    /// must select it.
    boolean isProductUnknown() {
        return server.product() == Product.UNKNOWN;
    }

    AdminCommands commands() {
        return new AdminCommands(
                product(),
                admin.get().strip(),
                directory.get().strip(),
                stop.get().strip(),
                start.get().strip());
    }

    MemberShell shell() {
        return new MemberShell(way.get() == Way.SSH ? host.get().strip() : "");
    }

    /// Proposes a member's host as the SSH destination, with the user and options typed so far.
    void aimAt(DatabaseMember chosen) {
        var typed = new MemberShell(host.get().isBlank() ? "root@localhost" : host.get());
        HostAddress.tryParse(chosen.url())
                .ifPresent(address -> host.set(typed.at(address.host()).host()));
    }
}
