package dev.pileus.model.connections;

import dev.pileus.api.Json;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.ServerClient;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.PemCertificates;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Passes an open connection to a child process, which can neither ask for a passphrase nor rely on
/// the connection being saved.
final class Handover {
    private Handover() {}

    static String write(
            SavedConnection connection,
            Route route,
            @Nullable ClientIdentity identity,
            Logins logins) {
        var entry = Json.mapper().createObjectNode();
        ConnectionEntry.write(connection, entry);
        entry.put("via", route.text()).put("configuration", logins.configuration().toString());
        if (identity != null && !Logins.isUsedBy(connection)) {
            entry.put("chain", PemCertificates.text(identity.chain()))
                    .put("key", identity.key().getEncoded());
        }
        return entry.toString();
    }

    static ServerClient open(String handover) {
        var entry = Json.mapper().readTree(handover);
        var connection = ConnectionEntry.read(entry).orElseThrow();
        var route =
                Route.impliedBy(connection.endpoints().getFirst())
                        .orElseGet(() -> Route.parse(entry.path("via").asString()));
        var proxy = ProxySettings.ofThisProcess();
        var identity = entry.has("key") ? identity(entry) : null;
        Function<SavedConnection, ServerClient> opener =
                one ->
                        ServerClient.open(
                                ClientSettings.https(one.endpoints(), one.trust(), identity),
                                route.forClient(proxy));
        var client = opener.apply(connection);
        if (Logins.isUsedBy(connection)) {
            var directory = Path.of(entry.path("configuration").asString());
            var time = InstantSource.system();
            var logins = new Logins(directory, proxy, _ -> route, Stream::empty, time, opener);
            client.authenticate(logins.session(connection));
        }
        return client;
    }

    private static ClientIdentity identity(JsonNode entry) {
        try {
            var chain = PemCertificates.parse(entry.path("chain").asString());
            var keys = KeyFactory.getInstance(chain.getFirst().getPublicKey().getAlgorithm());
            var key = new PKCS8EncodedKeySpec(entry.path("key").binaryValue());
            return new ClientIdentity(chain, keys.generatePrivate(key));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("The client key cannot be taken over", e);
        }
    }
}
