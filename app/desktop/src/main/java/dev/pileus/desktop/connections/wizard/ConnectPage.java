package dev.pileus.desktop.connections.wizard;

import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// A page of the connect wizard with the data that it shows, excluding the user's input.
sealed interface ConnectPage {
    Phrase SERVER = Phrase.of("connect.step.server");
    Phrase CERTIFICATE = Phrase.of("connect.step.certificate");
    Phrase TRUST = Phrase.of("connect.step.trust");
    Phrase NAME = Phrase.of("connect.step.name");
    List<Phrase> STEPS = List.of(SERVER, CERTIFICATE, TRUST, NAME);

    default Phrase step() {
        return switch (this) {
            case Choose _, Reach _, Unlock _ -> SERVER;
            case Compare _, Mismatch _ -> CERTIFICATE;
            case Trust _, Login _ -> TRUST;
            case Name _ -> NAME;
        };
    }

    /// Returns the title of the Next button; empty if the page has none.
    default Optional<Phrase> nextTitle(ConnectInputs inputs) {
        var button =
                switch (this) {
                    case Choose _, Unlock _ -> "choose";
                    case Reach _ -> "reach";
                    case Compare _ -> "compare";
                    case Mismatch mismatch -> mismatch.canBeAccepted() ? "accept" : "";
                    case Login _ -> "";
                    case Trust _ ->
                            inputs.introduction.get() == ConnectInputs.Introduction.BY_HAND
                                    ? "check"
                                    : "choose";
                    case Name _ -> "name";
                };
        return button.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of("connect.next." + button));
    }

    /// Asks which server to connect to.
    record Choose() implements ConnectPage {}

    /// Shows progress while a connection that was chosen outside the wizard, e.g. in the cluster
    /// picker, is opened.
    record Reach(SavedConnection connection) implements ConnectPage {}

    /// Asks for the passphrase of the client's private key.
    record Unlock(SavedConnection connection, Path key) implements ConnectPage {}

    /// Asks the user to verify the fingerprint of an unknown server certificate.
    record Compare(SavedConnection connection, X509Certificate presented) implements ConnectPage {
        Fingerprint fingerprint() {
            return Fingerprint.of(presented);
        }
    }

    /// Reports an unexpected certificate: the wrong server, or a replaced certificate. A replaced
    /// one is accepted only if the user pastes its fingerprint.
    record Mismatch(
            SavedConnection connection,
            Fingerprint expected,
            Fingerprint presented,
            Expectation expectation)
            implements ConnectPage {
        boolean canBeAccepted() {
            return expectation == Expectation.PIN;
        }

        static Mismatch of(Opening.CertificateChanged changed) {
            return new Mismatch(
                    changed.connection(),
                    changed.pinned(),
                    Fingerprint.of(changed.presented()),
                    Expectation.PIN);
        }

        static Mismatch of(Opening.TokenOfAnotherServer other) {
            return new Mismatch(
                    other.connection(), other.issuer(), other.presented(), Expectation.TOKEN);
        }
    }

    /// The source of the expected fingerprint.
    enum Expectation {
        /// The expected fingerprint is pinned by a saved connection or by the `incus` or `lxc`
        /// client.
        PIN,
        TOKEN
    }

    /// Asks how to add the console's certificate to the trust store of a server that does not trust
    /// it yet.
    ///
    /// @param certificate the file with the certificate that the server should trust
    record Trust(Opening.NotTrusted refusal, Path certificate) implements ConnectPage {
        SavedConnection connection() {
            return refusal.connection();
        }
    }

    /// Waits for the login at the identity provider.
    record Login(SignOn signOn) implements ConnectPage {}

    /// Asks for the name under which to save the established connection.
    record Name(ClusterConnection cluster) implements ConnectPage {}
}
