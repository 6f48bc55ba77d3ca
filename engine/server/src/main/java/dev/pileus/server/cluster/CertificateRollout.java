package dev.pileus.server.cluster;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Cluster.ClusterCertificateUpdate;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import dev.pileus.domain.warnings.WarningsService.WarningSubject;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityPem;
import dev.pileus.trust.KeyTypes;

/// Replaces the cluster certificate in three phases that every member confirms: also accept the new
/// one, present it, accept only it. Members therefore never reject each other. They pin the
/// certificate by fingerprint, so its names and addresses do not matter.
public final class CertificateRollout {
    private static final String URL = "/1.0/cluster/certificate";

    private final ClusterPeers peers;
    private final Peers client;
    private final MemberEndpoints endpoints;
    private final MembersService members;
    private final WarningsService warnings;
    private final EventHub events;

    public CertificateRollout(
            ClusterPeers peers,
            Peers client,
            MemberEndpoints endpoints,
            MembersService members,
            WarningsService warnings,
            EventHub events) {
        this.peers = peers;
        this.client = client;
        this.endpoints = endpoints;
        this.members = members;
        this.warnings = warnings;
        this.events = events;
    }

    /// Replaces the certificate on all members. A failure raises a warning, which the next success
    /// resolves.
    ///
    /// @throws ApiException 400 if the certificate or key is invalid, the server is not clustered,
    ///   or a member is offline
    public void replace(ClusterCertificateUpdate wanted) {
        var identity = checked(wanted);
        if (!peers.here().isClustered()) {
            throw new ApiException(400, "This server is not clustered");
        }
        try {
            rollOut(identity, wanted);
        } catch (ApiException e) {
            warn(e);
            throw e;
        }
        events.publish(LifecycleEvent.of("cluster-certificate-updated", URL));
        warnings.resolve(WarningType.CERTIFICATE_NOT_UPDATED, URL);
    }

    private void warn(ApiException failure) {
        try {
            warnings.raise(
                    WarningSubject.of(WarningType.CERTIFICATE_NOT_UPDATED, peers.here().id(), URL),
                    failure.text());
        } catch (DatabaseException e) {
            failure.addSuppressed(e);
        }
    }

    private void rollOut(ClientIdentity identity, ClusterCertificateUpdate wanted) {
        var all = members.members();
        all.forEach(this::requireOnline);
        for (var phase : Phase.values()) {
            var step = new Step(phase, identity.fingerprint().hex(), wanted);
            for (var member : all) {
                if (isHere(member)) {
                    take(step);
                } else {
                    client.ask(member, step);
                }
            }
        }
    }

    void take(Step step) {
        switch (step.phase()) {
            case ACCEPT -> peers.tls().accept(Fingerprint.parse(step.fingerprint()));
            case PRESENT -> {
                var identity = checked(step.certificate());
                peers.identity().save(identity);
                endpoints.present(identity);
            }
            case SETTLE -> peers.tls().expect(peers.presented().fingerprint());
        }
        peers.changed();
    }

    /// Fails with 400 if a member is offline, before any certificate is changed. Also probes the
    /// member, to catch a recent outage.
    private void requireOnline(Member member) {
        if (!members.isOnline(member) || !(isHere(member) || client.answers(member))) {
            throw new ApiException(
                    400,
                    "Cannot update cluster certificate while member \"%s\" is offline, even with the same private key, since members pin the whole certificate: start or remove that member first"
                            .formatted(member.name()));
        }
    }

    private boolean isHere(Member member) {
        return member.id() == peers.here().id();
    }

    private static ClientIdentity checked(ClusterCertificateUpdate wanted) {
        var pem = new IdentityPem(wanted.clusterCertificate(), wanted.clusterCertificateKey());
        require(pem::chain, "Certificate must be base64 encoded PEM certificate");
        var unusable = KeyTypes.unusable(pem.chain().getFirst());
        if (unusable.isPresent()) {
            throw new ApiException(
                    400, "Unusable key type %s: use %s".formatted(unusable.get(), KeyTypes.USABLE));
        }
        require(pem::privateKey, "Private key must be base64 encoded PEM key");
        require(pem::identity, "tls: private key does not match public key");
        return pem.identity();
    }

    private static void require(Runnable check, String complaint) {
        try {
            check.run();
        } catch (IllegalArgumentException e) {
            throw new ApiException(400, complaint);
        }
    }

    /// A phase of replacing the cluster certificate, which all members complete before any begins
    /// the next.
    enum Phase {
        ACCEPT,
        PRESENT,
        SETTLE
    }

    /// The message that asks a member to perform one phase of replacing the cluster certificate.
    @JsonTypeName("CertificateRollout.Step")
    record Step(Phase phase, String fingerprint, ClusterCertificateUpdate certificate)
            implements Message.Command {
        @Override
        public String toString() {
            return "Step[" + phase + ", " + fingerprint + "]";
        }
    }
}
