package dev.pileus.desktop.connections.wizard;

import dev.pileus.client.route.RemoteSocket;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.connections.Route;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The choice of a route, its validation and its fields. May hold a proxy's password.
final class RouteInputs {
    enum Kind {
        USUAL,
        DIRECT,
        PROXY,
        BASTION
    }

    final ObjectProperty<Kind> kind = new SimpleObjectProperty<>(Kind.USUAL);
    final StringProperty proxy = new SimpleStringProperty("");
    final StringProperty bastion = new SimpleStringProperty("");

    /// The route that the fields were filled with; empty while the connection is not known.
    private Optional<Route> initial = Optional.empty();

    List<Observable> all() {
        return List.of(kind, proxy, bastion);
    }

    /// Fills the fields. A proxy's password is not shown, and is kept while its URL is unchanged.
    void show(Route route) {
        initial = Optional.of(route);
        switch (route) {
            case Route.Environment _, Route.MemberSocket _ -> kind.set(Kind.USUAL);
            case Route.Direct _ -> kind.set(Kind.DIRECT);
            case Route.Proxy url -> {
                proxy.set(url.toString());
                kind.set(Kind.PROXY);
            }
            case Route.Bastion(var host) -> {
                bastion.set(host.toString());
                kind.set(Kind.BASTION);
            }
        }
    }

    /// Returns the chosen route; empty to leave it to the saved connection.
    ///
    /// @throws IllegalArgumentException unless the input [#isComplete]
    Optional<Route> chosen() {
        return switch (kind.get()) {
            case USUAL -> initial.map(_ -> Route.ENVIRONMENT);
            case DIRECT -> Optional.of(Route.DIRECT);
            case PROXY ->
                    initial.filter(route -> route.toString().equals(typed()))
                            .or(() -> Optional.of(new Route.Proxy(typed())));
            case BASTION -> Optional.of(Route.parse(sshAddress(typed())));
        };
    }

    /// Adds `ssh://` unless the user has typed it.
    static String sshAddress(String typed) {
        return typed.startsWith(RemoteSocket.SCHEME) ? typed : RemoteSocket.SCHEME + typed;
    }

    boolean isComplete() {
        try {
            var _ = chosen();
            return kind.get() != Kind.PROXY || !typed().isEmpty();
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private String typed() {
        return (kind.get() == Kind.PROXY ? proxy : bastion).get().strip();
    }

    Form addTo(Form form) {
        return form.section(Phrase.of("connect.route"))
                .choice(
                        kind,
                        List.of(
                                choice(
                                        Kind.USUAL,
                                        form.part()
                                                .note(
                                                        Phrase.of(
                                                                initial.isEmpty()
                                                                        ? "connect.route.usual.note"
                                                                        : "connect.route.environment"))),
                                choice(
                                        Kind.DIRECT,
                                        form.part().note(Phrase.of("connect.route.direct.note"))),
                                field(form, Kind.PROXY, proxy, "socks5://proxy.example.com:1080"),
                                field(form, Kind.BASTION, bastion, "admin@bastion.example.com")));
    }

    private Form.Choice<Kind> field(Form form, Kind which, StringProperty value, String example) {
        var word = ConnectPages.word(which);
        var key = "connect.route." + word;
        return choice(
                which,
                form.part()
                        .section(Phrase.of(key + ".field"))
                        .code("connect-" + word, value, Phrase.verbatim(example))
                        .note(
                                () ->
                                        typed().isEmpty() || isComplete()
                                                ? Note.neutral(key + ".note")
                                                : new Note(Tone.DANGER, Phrase.of(key + ".bad")),
                                value,
                                kind));
    }

    private static Form.Choice<Kind> choice(Kind which, Form content) {
        var word = ConnectPages.word(which);
        return new Form.Choice<>(
                which, "connect-route-" + word, Phrase.of("connect.route." + word), content);
    }

    /// Describes a route without its password; empty if the user has chosen none.
    static Optional<Phrase> describe(Route route) {
        return switch (route) {
            case Route.Environment _, Route.MemberSocket _ -> Optional.empty();
            case Route.Direct _ -> Optional.of(Phrase.of("connect.route.direct"));
            case Route.Proxy url -> Optional.of(Phrase.of("connect.route.through", url.toString()));
            case Route.Bastion host -> Optional.of(Phrase.of("connect.route.through", host.text()));
        };
    }
}
