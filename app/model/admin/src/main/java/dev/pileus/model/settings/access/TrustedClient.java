package dev.pileus.model.settings.access;

import dev.pileus.api.Certificate;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.server.AccessList;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// An entry of the trust store.
///
/// @param own whether this console is connected with the entry's certificate
public record TrustedClient(Certificate entry, boolean own) {

    private static final int SHORT = 12;

    /// Returns the trust store's entries except those of type `server`: this console's entry first,
    /// the rest by name.
    public static List<TrustedClient> in(ClusterImage image) {
        return image.certificates().stream()
                .map(entry -> of(image, entry))
                .filter(client -> !client.isServer())
                .sorted(
                        Comparator.comparing((TrustedClient client) -> !client.own())
                                .thenComparing(TrustedClient::name, NaturalOrder.IGNORING_CASE))
                .toList();
    }

    /// Finds an entry of any type by its full fingerprint.
    public static Optional<TrustedClient> find(ClusterImage image, String fingerprint) {
        return image.certificates().stream()
                .filter(entry -> entry.fingerprint().equals(fingerprint))
                .findFirst()
                .map(entry -> of(image, entry));
    }

    private static TrustedClient of(ClusterImage image, Certificate entry) {
        var user = image.server().authUserName();
        return new TrustedClient(entry, !user.isEmpty() && user.equals(entry.fingerprint()));
    }

    /// Returns why the entry with a fingerprint can be neither restricted nor revoked.
    static List<Remark> obstacles(ClusterImage image, String fingerprint) {
        var client = find(image, fingerprint);
        if (client.isEmpty()) {
            var why = image.isCurrent(UnreadPart.Part.CERTIFICATES) ? "unknown" : "unread";
            return List.of(AccessTexts.remark(Tone.DANGER, why, shorten(fingerprint)));
        }
        return client.get().refusal().stream().toList();
    }

    /// Returns why the entry can be neither restricted nor revoked; empty if it can.
    public Optional<Remark> refusal() {
        if (isServer()) {
            return Optional.of(AccessTexts.remark(Tone.DANGER, "server", name()));
        }
        return AccessList.isIdentity(entry)
                ? Optional.of(AccessTexts.remark(Tone.DANGER, "identity", name()))
                : Optional.empty();
    }

    public String name() {
        return entry.name().isBlank() ? shortFingerprint() : entry.name();
    }

    public String shortFingerprint() {
        return shorten(entry.fingerprint());
    }

    /// Returns what the client may do, in a few words.
    public Phrase rights() {
        if (AccessList.isIdentity(entry)) {
            return Phrase.of("access.scope.groups");
        }
        var scope = ClientScope.of(entry);
        if (readsMetricsOnly()) {
            return scope.restricted()
                    ? Phrase.of("access.scope.metricsOf", scope.title())
                    : Phrase.of("access.scope.metrics");
        }
        return scope.title();
    }

    boolean readsMetricsOnly() {
        return entry.type().equals("metrics");
    }

    private boolean isServer() {
        return entry.type().equals("server");
    }

    static String shorten(String fingerprint) {
        return fingerprint.substring(0, Math.min(SHORT, fingerprint.length()));
    }
}
