package dev.pileus.model.archives;

import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerClient;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.ServerTrust;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How the archive of an instance reaches its member. Incus and LXD create the instance on the
/// member that receives the archive, and a move from there loses hard links and ACLs wherever it
/// uses rsync. Methods block.
public enum MemberUpload {
    /// The connection reaches the member.
    DIRECT,
    /// A Unix socket reaches only its own member, so the cluster trusts a certificate for this one
    /// upload. Its key is never stored.
    CERTIFICATE,
    /// This computer cannot reach the member: another one imports the instance, and moves it.
    MOVE;

    /// The name of that certificate in the trust store.
    public static final String CLIENT = "pileus-import";

    private static final Logger LOG = LoggerFactory.getLogger(MemberUpload.class);
    private static final Duration PROBE = Duration.ofSeconds(15);

    /// Allows for a server whose clock is behind.
    private static final Duration BACKDATED = Duration.ofDays(-1);

    /// Finds the best way to a member, and changes nothing.
    public static MemberUpload to(ServerApi server, String member) {
        var told = ArchiveUpload.receiver(server, member).server().get();
        if (member.isEmpty()
                || member.equals(told.environment().serverName())
                || Capabilities.of(told).archives().importsOnTarget()) {
            return DIRECT;
        }
        if (server.firstEndpoint() instanceof Endpoint.Https || !admitsCertificate(told)) {
            return MOVE;
        }
        try (var anonymous = open(server, member, null)) {
            var _ = anonymous.within(new Timeouts(PROBE, PROBE, PROBE)).server().get();
            return CERTIFICATE;
        } catch (ClientException unreachable) {
            return MOVE;
        }
    }

    /// Only an administrator, who sees the address, may add one, and the server may deny it the
    /// import.
    private static boolean admitsCertificate(Server server) {
        return server.config().containsKey("cluster.https_address")
                && ClientAuthorization.limitingKeys(server.config()).isEmpty();
    }

    /// Runs an import with the client that is to send its archive.
    public void send(ServerApi server, String project, String member, Consumer<ServerApi> upload) {
        switch (this) {
            case DIRECT -> upload.accept(ArchiveUpload.receiver(server, member));
            case CERTIFICATE -> sendWithCertificate(server, project, member, upload);
            case MOVE -> upload.accept(server);
        }
    }

    private static void sendWithCertificate(
            ServerApi server, String project, String name, Consumer<ServerApi> upload) {
        var time = InstantSource.offset(InstantSource.system(), BACKDATED);
        var identity = new ClientCertificates(time, new SecureRandom()).create(CLIENT);
        // A killed run leaves its entry. An upload that has begun needs its own no more.
        server.certificates().list().stream()
                .filter(one -> one.name().equals(CLIENT) && one.restricted())
                .forEach(one -> distrust(server, one.fingerprint()));
        try (var member = open(server, name, identity)) {
            server.certificates().add(CLIENT, identity.certificate(), List.of(project));
            upload.accept(member);
        } finally {
            distrust(server, identity.fingerprint().hex());
        }
    }

    private static void distrust(ServerApi server, String fingerprint) {
        try {
            server.certificates().delete(fingerprint);
        } catch (ClientException failure) {
            LOG.warn("Cannot remove {} from the trust store: {}", fingerprint, failure.toString());
        }
    }

    private static ServerClient open(
            ServerApi server, String member, @Nullable ClientIdentity identity) {
        var cluster =
                Fingerprint.parse(server.server().get().environment().certificateFingerprint());
        var address = Endpoint.parse(server.members().get(member).value().url());
        return ServerClient.open(
                new ClientSettings(
                        List.of(address),
                        new ServerTrust.Pinned(cluster),
                        identity,
                        Timeouts.DEFAULT),
                server.route());
    }
}
