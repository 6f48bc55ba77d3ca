package dev.pileus.desktop.repair;

import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.model.connections.Route;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.hosts.SshArguments;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.database.SurvivorInspections.Access;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form values that describe how to run commands on a member whose API may be down.
final class MemberAccess {
    static final List<Product> PRODUCTS = List.of(Product.INCUS, Product.LXD, Product.PILEUS);

    private static final int MOST_CANDIDATES = 10;

    private final Server server;
    private final List<Endpoint> endpoints;
    final HostRoute route;
    private Optional<HostSettings> saved = Optional.empty();

    /// The last proposals, by which a field that the user has edited is recognised.
    private String proposedHost = "";

    private String proposedDirectory = "";
    private Way proposedWay = Way.HERE;

    /// Whether the values have been used for a shell, after which only the user may change them.
    private boolean used;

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

    /// Whether the destination and the directory are saved once they have led to a member.
    final BooleanProperty saving = new SimpleBooleanProperty();

    /// How commands reach the member's host: run on this computer, over SSH, or by the user.
    enum Way {
        HERE,
        SSH,
        BY_HAND
    }

    MemberAccess(Server server, List<Endpoint> endpoints, HostRoute route) {
        this.server = server;
        this.endpoints = endpoints;
        this.route = route;
        product.set(guess(server.product(), endpoints.getFirst()).title());
        product.addListener(_ -> propose());
        propose();
    }

    List<Observable> typed() {
        return List.of(member, way, host, admin, directory, stop, start);
    }

    boolean isComplete() {
        return !needsMember() && (way.get() != Way.SSH || !host.get().isBlank());
    }

    /// Returns whether a field in use still has a placeholder of the saved host access.
    boolean needsMember() {
        return way.get() != Way.BY_HAND
                && HostTarget.PLACEHOLDER
                        .matcher(directory.get() + (way.get() == Way.SSH ? host.get() : ""))
                        .find();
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

        stop.set(usual.stop());
        start.set(usual.start());
        if (saved.isEmpty()) {
            proposeFromEndpoint(usual);
        }
    }

    private void proposeFromEndpoint(AdminCommands usual) {
        directory.set(usual.stateDirectory());
        if (route.route() instanceof Route.MemberSocket(var login, var socket)) {
            way.set(Way.SSH);
            host.set(String.join(" ", login.arguments()));
            directory.set(usual.behind(Path.of(socket)).stateDirectory());
        } else if (endpoints.getFirst() instanceof Endpoint.Unix(var socket)) {
            directory.set(usual.behind(socket).stateDirectory());
        } else {
            way.set(Way.SSH);
            host.set(hosts().getFirst());
        }
        proposedWay = way.get();
        proposedHost = host.get();
        proposedDirectory = directory.get();
    }

    /// Takes over the cluster's saved host access. A socket's own host stays proposed until a
    /// member is chosen.
    void adopt(HostSettings settings, List<DatabaseMember> members) {
        saved = Optional.of(settings);
        if (endpoints.getFirst() instanceof Endpoint.Https first) {
            var name = memberAt(first.toString(), members).name();
            proposeSaved(settings, new HostTarget(name, first.address().toString()));
        } else if (route.jump().isPresent()) {
            proposeDirectory(settings, new HostTarget(server.environment().serverName(), ""));
        }
    }

    private void proposeSaved(HostSettings settings, HostTarget values) {
        proposeDirectory(settings, values);
        if (!settings.reachesHosts()
                || way.get() != proposedWay
                || !host.get().equals(proposedHost)) {
            return;
        }
        var access = settings.access().of(values.name());
        proposedWay =
                switch (access.way()) {
                    case SSH -> Way.SSH;
                    case THIS_COMPUTER -> Way.HERE;
                    case BY_HAND -> Way.BY_HAND;
                };
        proposedHost = filled(access.destination(), values);
        way.set(proposedWay);
        host.set(proposedHost);
    }

    private void proposeDirectory(HostSettings settings, HostTarget values) {
        if (directory.get().equals(proposedDirectory)) {
            proposedDirectory = filled(settings.stateDirectory(), values);
            directory.set(proposedDirectory);
        }
    }

    private static String filled(String template, HostTarget values) {
        return values.isPlainIn(template) ? values.fill(template) : template;
    }

    /// Returns the first few addresses of the connection as members, named by their address.
    List<DatabaseMember> candidates() {
        return endpoints.stream()
                .filter(Endpoint.Https.class::isInstance)
                .map(Endpoint::toString)
                .limit(MOST_CANDIDATES)
                .map(url -> new DatabaseMember(url, url, "", Optional.empty()))
                .toList();
    }

    /// Proposes the first of the [#candidates] that answers, unless the user has chosen a host.
    void prefer(Set<String> answering, List<DatabaseMember> members) {
        if (used
                || !member.get().isEmpty()
                || !host.get().equals(proposedHost)
                || !(endpoints.getFirst() instanceof Endpoint.Https)) {
            return;
        }
        candidates().stream()
                .map(DatabaseMember::url)
                .filter(answering::contains)
                .findFirst()
                .map(url -> memberAt(url, members))
                .ifPresent(this::aimAt);
    }

    /// Returns the member at an address; its name is empty if it is unknown.
    private static DatabaseMember memberAt(String url, List<DatabaseMember> members) {
        return members.stream()
                .filter(known ->
                        HostAddress.tryParse(known.url()).equals(HostAddress.tryParse(url)))
                .findFirst()
                .orElse(new DatabaseMember("", url, "", Optional.empty()));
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

    /// Returns the shells of other hosts, with the user and options typed so far.
    Function<HostAddress, CommandShell> shells() {
        var typed = host.get();
        return address -> route.shell(SshArguments.withHost(typed, address.host()));
    }

    /// Returns how the other members are reached: by the saved host access unless the user has
    /// typed another, and else with the typed user and options.
    Function<DatabaseMember, Optional<Access>> others() {
        boolean bySsh = way.get() == Way.SSH;
        boolean edited = bySsh && (proposedWay != Way.SSH || !host.get().equals(proposedHost));
        var known =
                saved.filter(settings -> settings.reachesHosts() && !edited)
                        .map(HostSettings::access);
        var access =
                known.orElse(
                        bySsh
                                ? HostAccess.ssh(SshArguments.withHost(host.get(), "{address}"))
                                : HostAccess.BY_HAND);
        var commands = commands();
        var state =
                saved.filter(_ -> directory.get().equals(proposedDirectory))
                        .map(HostSettings::stateDirectory)
                        .orElse(commands.stateDirectory());
        return other -> {
            var target = new HostTarget(other.name(), other.url());
            return access.shellDestination(target)
                    .map(destination ->
                            new Access(route.shell(destination), commands.in(target.fill(state))));
        };
    }

    /// Returns the change that puts the values typed so far into the cluster's host access.
    UnaryOperator<HostSettings> savedFor(HostTarget reached) {
        var typed =
                way.get() == Way.SSH
                        ? HostAccess.Host.ssh(host.get())
                        : HostAccess.Host.THIS_COMPUTER;
        var state = commands().stateDirectory();
        return settings -> settings.with(reached, typed, state);
    }

    CommandShell shell() {
        used = true;
        return route.shell(way.get() == Way.SSH ? host.get().strip() : "");
    }

    /// Proposes a member's saved host access, or else its address with the user and options typed
    /// so far.
    void aimAt(DatabaseMember chosen) {
        boolean edited = !host.get().equals(proposedHost);
        var typed = host.get().isBlank() ? "root@localhost" : host.get();
        HostAddress.tryParse(chosen.url())
                .ifPresent(address -> host.set(SshArguments.withHost(typed, address.host())));
        if (!edited) {
            proposedHost = host.get();
        }
        saved.ifPresent(
                settings -> proposeSaved(settings, new HostTarget(chosen.name(), chosen.url())));
    }
}
