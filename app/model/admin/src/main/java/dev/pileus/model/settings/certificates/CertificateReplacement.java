package dev.pileus.model.settings.certificates;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientRoute;
import dev.pileus.client.Endpoint;
import dev.pileus.client.FirstContact;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityPem;
import dev.pileus.trust.ServerCertificates;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Replaces the cluster certificate while keeping the console's connection open.
public final class CertificateReplacement {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /// The total time allowed for all members to present the new certificate.
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /// Which certificate a member presents to this console.
    public enum Presented {
        NEW,
        OLD,
        /// The member could not be reached from this computer.
        UNKNOWN
    }

    private CertificateReplacement() {}

    /// Generates a certificate that covers the names and addresses of all members.
    public static ClientIdentity generate(
            ClusterImage image, InstantSource time, SecureRandom random) {
        var names = image.memberNames().stream();
        var hosts = image.members().stream().flatMap(one -> CertificateCheck.host(one).stream());
        var all = Stream.concat(names, hosts).distinct().toList();
        return new ServerCertificates(time, random)
                .create(
                        all.stream().filter(name -> !isAddress(name)).toList(),
                        all.stream()
                                .filter(CertificateReplacement::isAddress)
                                .collect(Collectors.toSet()));
    }

    private static boolean isAddress(String host) {
        return HostAddress.tryParse(host).flatMap(HostAddress::ip).isPresent();
    }

    /// Replaces the certificate, then polls which certificate each member presents; blocks.
    ///
    /// @param expect receives the certificates that the connection must accept from then on
    /// @param before the fingerprint of the current cluster certificate
    /// @return the certificate that each member presents, by member name
    /// @throws ClientException if the cluster refuses, in which case nothing has changed; also if
    ///   the response was lost and no member presents the new certificate, in which case the
    ///   connection keeps accepting both certificates
    static Map<String, Presented> replace(
            ServerApi server,
            Consumer<Set<Fingerprint>> expect,
            Fingerprint before,
            ClientIdentity next,
            List<MemberImage> members) {
        var now = next.fingerprint();
        expect.accept(Set.copyOf(List.of(before, now)));
        try {
            var pem = IdentityPem.of(next);
            server.cluster().replaceCertificate(pem.certificate(), pem.key());
        } catch (ClientException failure) {
            if (!failure.isOutcomeUnknown()) {
                expect.accept(Set.of(before));
                throw failure;
            }
            var presented = presented(server.route(), now, members);
            if (!presented.containsValue(Presented.NEW)) {
                throw failure;
            }
            return presented;
        }
        var presented = presented(server.route(), now, members);
        expect.accept(Set.of(now));
        return presented;
    }

    private static Map<String, Presented> presented(
            ClientRoute route, Fingerprint wanted, List<MemberImage> members) {
        var end = Deadline.in(TIMEOUT);
        var presented = new LinkedHashMap<String, Presented>();
        for (var member : members) {
            presented.put(member.name(), presentedBy(route, member, wanted, end));
        }
        return presented;
    }

    /// Polls a member until it presents the new certificate or the deadline passes, since members
    /// switch one after the other. Polls at least once.
    private static Presented presentedBy(
            ClientRoute route, MemberImage member, Fingerprint wanted, Deadline end) {
        var latest = Presented.UNKNOWN;
        do {
            try {
                var endpoint = Endpoint.parse(member.member().url());
                var presented = FirstContact.presentedOver(route, endpoint, Timeouts.DEFAULT);
                if (Fingerprint.of(presented).equals(wanted)) {
                    return Presented.NEW;
                }
                latest = Presented.OLD;
            } catch (ClientException | IllegalArgumentException notNow) {
                // Ignores the failure and polls again: the member may be restarting its listener.
            }
        } while (!end.passed() && Retry.pause(POLL_INTERVAL));
        return latest;
    }
}
