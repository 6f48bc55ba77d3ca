package dev.pileus.model.join.check;

import dev.pileus.api.Server;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.JoiningServer;
import dev.pileus.model.join.token.NewCluster;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Checks that the cluster will accept a server: its version, name, certificate and clock.
///
/// @param replaces whether the member of that name is removed first
public record IdentityChecks(ClusterImage cluster, Server server, String name, boolean replaces) {
    /// Beyond this difference, members misjudge each other's heartbeats.
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);

    private static final int MIN_RSA_BITS = 2048;

    /// Returns why a server cannot join at all, in which case no other check applies.
    public static Optional<JoinCheck> standing(
            JoiningServer named, Server server, ClusterImage cluster) {
        var topic = Topic.of("server");
        var told = server.environment();
        if (named.isStandalone(server) && !presentsCertificateOf(cluster, server)) {
            return Optional.empty();
        }
        if (told.serverClustered()) {
            return Optional.of(topic.obstacle("clustered", named.connection(), told.serverName()));
        }
        return Optional.of(
                topic.obstacle(
                        presentsCertificateOf(cluster, server) ? "halfJoined" : "otherServer",
                        named.connection()));
    }

    private static boolean presentsCertificateOf(ClusterImage cluster, Server server) {
        return server.environment()
                .certificateFingerprint()
                .equals(cluster.server().environment().certificateFingerprint());
    }

    /// Compares the version and the number of API extensions with those of every member, as the
    /// leader will.
    ///
    /// @param answers of the members that could be asked, by name
    public JoinCheck version(Map<String, Server> answers) {
        var topic = Topic.of("version");
        for (var member : new TreeMap<>(answers).entrySet()) {
            var other = member.getValue();
            var compared = topic.comparing(title(server), title(other));
            if (!title(other).equals(title(server))) {
                return compared.obstacle("version", title(server), member.getKey(), title(other));
            }
            int own = Capabilities.of(server).extensionCount();
            int expected = Capabilities.of(other).extensionCount();
            if (own != expected) {
                return compared.obstacle("extensions", own, member.getKey(), expected);
            }
        }
        var unasked =
                cluster.memberNames().stream()
                        .filter(member -> !answers.containsKey(member) && !member.equals(name))
                        .toList();
        var compared = topic.comparing(title(server), title(cluster.server()));
        return unasked.isEmpty()
                ? compared.fine()
                : compared.unchecked("versionUnasked", JoinCheck.some(unasked));
    }

    private static String title(Server server) {
        return (server.product().title() + " " + server.environment().serverVersion()).strip();
    }

    public JoinCheck freeName() {
        var topic = Topic.of("name").comparing(name, "");
        if (replaces) {
            return topic.fine();
        }
        if (!NewCluster.canBeCalled(name)) {
            return topic.obstacle("badName", name);
        }
        return cluster.member(name)
                .map(member -> topic.obstacle(member.isSilent() ? "nameOfDead" : "nameTaken", name))
                .orElseGet(topic::fine);
    }

    /// Checks that the server's certificate is not trusted under another name, as after a failed
    /// join or on a cloned host.
    public JoinCheck certificate() {
        var fingerprint = server.environment().certificateFingerprint();
        var shown = fingerprint.substring(0, Math.min(12, fingerprint.length()));
        var topic = Topic.of("certificate");
        for (var trusted : cluster.certificates()) {
            if (trusted.fingerprint().equals(fingerprint)
                    && !(trusted.name().equals(name) && trusted.type().equals("server"))) {
                return topic.comparing(shown, trusted.name())
                        .obstacle(
                                cluster.member(trusted.name()).isPresent()
                                        ? "certificateOfMember"
                                        : "certificateTrusted",
                                shown,
                                trusted.name());
            }
        }
        return topic.comparing(shown, "").fine();
    }

    /// Checks that each side accepts the other's certificate: its dates, and the size of an RSA
    /// key.
    ///
    /// @param now by the cluster's clock
    public JoinCheck validity(Instant now) {
        var topic = Topic.of("certificate");
        for (var own : certificates(server)) {
            if (!isValid(own, now)) {
                return topic.obstacle(
                        "certificateDates",
                        moment(own.getNotBefore().toInstant()),
                        moment(own.getNotAfter().toInstant()));
            }
            if (own.getPublicKey() instanceof RSAPublicKey key
                    && key.getModulus().bitLength() < MIN_RSA_BITS) {
                return topic.obstacle("certificateWeak");
            }
        }
        return certificates(cluster.server()).stream()
                .filter(shared -> !isValid(shared, now))
                .findFirst()
                .map(shared ->
                        topic.obstacle(
                                "clusterCertificateDates",
                                moment(shared.getNotBefore().toInstant()),
                                moment(shared.getNotAfter().toInstant())))
                .orElseGet(topic::fine);
    }

    private static List<X509Certificate> certificates(Server server) {
        try {
            return PemCertificates.parse(server.environment().certificate()).stream()
                    .limit(1)
                    .toList();
        } catch (CertificateException untold) {
            return List.of();
        }
    }

    private static boolean isValid(X509Certificate certificate, Instant now) {
        return !now.isBefore(certificate.getNotBefore().toInstant())
                && !now.isAfter(certificate.getNotAfter().toInstant());
    }

    private static Phrase moment(Instant at) {
        return new Phrase.FullMoment(at);
    }

    /// Compares the date of the server's answer with those of two answers of the cluster, before
    /// and after it. This computer's clock plays no part.
    public static JoinCheck clock(
            Optional<Instant> before, Optional<Instant> own, Optional<Instant> after) {
        var topic = Topic.of("clock");
        if (before.isEmpty() || own.isEmpty() || after.isEmpty()) {
            return topic.unchecked("clockUnknown");
        }
        var distance =
                Collections.max(
                        List.of(
                                Duration.between(own.get(), before.get()),
                                Duration.between(after.get(), own.get())));
        return distance.compareTo(CLOCK_TOLERANCE) > 0
                ? topic.comparing(own.get().toString(), after.get().toString())
                        .obstacle("clock", distance)
                : topic.fine();
    }
}
