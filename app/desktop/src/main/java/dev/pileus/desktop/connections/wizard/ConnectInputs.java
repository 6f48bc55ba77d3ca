package dev.pileus.desktop.connections.wizard;

import dev.pileus.client.Endpoint;
import dev.pileus.desktop.connections.wizard.StockRemotes.Offer;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.Route;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The input of the connect wizard, and its validation. Holds secrets; never log it.
final class ConnectInputs {
    /// Matches a JSON object in Base64, also a truncated one, or one after the client's heading.
    private static final Pattern ENCODED_TOKEN = Pattern.compile("\\beyJ[A-Za-z0-9+/=\\s]{16,}");

    /// How the user specifies the server.
    enum Way {
        FOUND,
        ADDRESS,
        TOKEN,
        SOCKET,
        SSH;

        /// Returns false for a socket, whose address decides the route.
        boolean takesRoute() {
            return this != SOCKET && this != SSH;
        }
    }

    /// How the console gains the server's trust.
    enum Introduction {
        SIGN_ON,
        TOKEN,
        PASSWORD,
        BY_HAND
    }

    /// How a pasted fingerprint compares with the presented one.
    enum Comparison {
        /// No expected fingerprint was pasted: the user checks the server certificate's fingerprint
        /// by eye.
        BY_EYE,
        SAME,
        DIFFERENT,
        /// The pasted text is not a valid fingerprint.
        UNREADABLE;

        static Comparison of(String pasted, Fingerprint presented) {
            if (pasted.isBlank()) {
                return BY_EYE;
            }
            try {
                return Fingerprint.parse(pasted.strip()).equals(presented) ? SAME : DIFFERENT;
            } catch (IllegalArgumentException notAFingerprint) {
                return UNREADABLE;
            }
        }

        boolean allowsToGoOn() {
            return this == BY_EYE || this == SAME;
        }
    }

    final ObjectProperty<Way> way = new SimpleObjectProperty<>(Way.FOUND);

    /// The selected remote of the `incus` or `lxc` client.
    final ObjectProperty<Optional<Offer>> offer = new SimpleObjectProperty<>(Optional.empty());

    final StringProperty address = new SimpleStringProperty("");

    /// A trust token, entered instead of an address.
    final StringProperty token = new SimpleStringProperty("");

    final StringProperty socket = new SimpleStringProperty("");

    /// The login on a member, optionally followed by the path of its socket.
    final StringProperty ssh = new SimpleStringProperty("");

    final RouteInputs route = new RouteInputs();

    /// The fingerprint that the user has pasted, for comparison with that of the certificate that
    /// the server presents.
    final StringProperty expected = new SimpleStringProperty("");

    final ObjectProperty<Introduction> introduction =
            new SimpleObjectProperty<>(Introduction.TOKEN);
    final StringProperty trustToken = new SimpleStringProperty("");
    final StringProperty password = new SimpleStringProperty("");

    /// The passphrase of the client's private key.
    final StringProperty passphrase = new SimpleStringProperty("");

    /// The name under which the connection is saved.
    final StringProperty name = new SimpleStringProperty("");

    private final InstantSource time;

    ConnectInputs(InstantSource time) {
        this.time = time;
    }

    List<Observable> all() {
        return List.of(
                way,
                offer,
                address,
                token,
                socket,
                ssh,
                route.kind,
                route.proxy,
                route.bastion,
                expected,
                introduction,
                trustToken,
                password,
                passphrase,
                name);
    }

    /// Puts a trust token or an address of any kind into its field, and selects that way.
    void enter(String typed) {
        var text = typed.strip();
        var encoded = ENCODED_TOKEN.matcher(text);
        if (encoded.find()) {
            way.set(Way.TOKEN);
            token.set(encoded.group().replaceAll("\\s", ""));
        } else if (text.startsWith("ssh://")) {
            way.set(Way.SSH);
            ssh.set(text);
        } else if (text.startsWith("unix:") || text.startsWith("/")) {
            way.set(Way.SOCKET);
            socket.set(text.replaceFirst("^unix:", ""));
        } else {
            way.set(Way.ADDRESS);
            address.set(text);
        }
    }

    void forgetSecrets() {
        token.set("");
        trustToken.set("");
        password.set("");
        passphrase.set("");
    }

    /// Returns whether the input specifies a server, as far as can be checked without contacting
    /// it.
    boolean nameServer() {
        if (way.get().takesRoute() && !route.isComplete()) {
            return false;
        }
        return switch (way.get()) {
            case FOUND -> offer.get().isPresent();
            case ADDRESS -> !address.get().isBlank() && isEndpoint(address.get());
            case TOKEN -> readToken() instanceof TokenReading.Usable;
            case SOCKET, SSH -> isEndpoint(socketAddress());
        };
    }

    /// Selects single sign-on where a server offers it, and never a method that it lacks.
    void fitIntroduction(Opening.NotTrusted refusal) {
        if (Logins.isOffered(refusal.server())) {
            introduction.set(Introduction.SIGN_ON);
        } else if (introduction.get() == Introduction.SIGN_ON
                || (introduction.get() == Introduction.PASSWORD && !refusal.passwordMayHelp())) {
            introduction.set(Introduction.TOKEN);
        }
    }

    /// Returns whether the selected trust method has its input: a usable token or a password.
    boolean hasTrustInput() {
        return switch (introduction.get()) {
            case TOKEN -> readTrustToken() instanceof TokenReading.Usable;
            case PASSWORD -> !password.get().isEmpty();
            case BY_HAND, SIGN_ON -> true;
        };
    }

    TokenReading readToken() {
        return TokenReading.forClient(token.get(), time.instant());
    }

    TokenReading readTrustToken() {
        return TokenReading.forClient(trustToken.get(), time.instant());
    }

    String socketAddress() {
        return way.get() == Way.SSH
                ? RouteInputs.sshAddress(ssh.get().strip())
                : "unix:" + socket.get().strip();
    }

    /// Returns the route to take instead of the saved one.
    Optional<Route> chosenRoute() {
        return way.get().takesRoute() ? route.chosen() : Optional.empty();
    }

    /// Returns an error message if the address is invalid; empty if it is valid or blank.
    Optional<Phrase> addressFault() {
        var text = address.get();
        return text.isBlank() || isEndpoint(text)
                ? Optional.empty()
                : Optional.of(Phrase.of("connect.address.bad", text.strip()));
    }

    private static boolean isEndpoint(String text) {
        try {
            Endpoint.parse(text);
            return true;
        } catch (IllegalArgumentException unusable) {
            return false;
        }
    }
}
