package dev.pileus.cloud.daemon;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.TrustToken;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClusterCalls;
import dev.pileus.client.HostAddress;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.DaemonSetup.Definition;
import dev.pileus.cloud.DaemonSetup.Invitation;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Sets up Incus, LXD or the Pileus engine through its REST API, over a unix socket or a trusted
/// connection to a cluster. Thread-safe.
public final class ApiDaemon implements DaemonSetup {
    /// The timeouts of API requests; long because a daemon answers late while it formats a disk or
    /// waits for an election.
    private static final Timeouts PATIENT = Timeouts.DEFAULT.patient(Duration.ofMinutes(2));

    private static final Duration OPERATION_LIMIT = Duration.ofMinutes(10);
    private static final String LISTEN = "core.https_address";
    private static final int CONFLICT = 409;

    /// The size of a test volume; enough for xfs.
    private static final String TEST_SIZE = "320MiB";

    private final ServerApi api;
    private final TwoPhases definitions;

    public ApiDaemon(ServerApi api) {
        this.api = api.within(PATIENT);
        definitions = new TwoPhases(this.api);
    }

    @Override
    public Optional<ClusterFacts> cluster() {
        return call(() -> {
            var server = api.server().get();
            var environment = server.environment();
            if (!environment.serverClustered()) {
                return Optional.empty();
            }
            return Optional.of(
                    new ClusterFacts(
                            server.product(),
                            environment.serverVersion(),
                            environment.certificate(),
                            environment.certificateFingerprint(),
                            api.members().list(),
                            api.storagePools().list(),
                            api.networks().list(Project.DEFAULT).stream()
                                    .filter(Network::managed)
                                    .toList(),
                            api.cluster().get().memberConfig()));
        });
    }

    @Override
    public void bootstrap(String name, String address) {
        run(() -> {
            if (!api.cluster().get().enabled()) {
                var own = listenOn(address);
                api.server().set(Map.of("cluster.https_address", own));
                TrustToken.missingExpiry(api.server().get())
                        .forEach((key, value) -> api.server().set(Map.of(key, value)));
                await(api.cluster().bootstrap(name));
            }
        });
    }

    @Override
    public Invitation invite(String name) {
        return call(() -> {
            var token = api.joinTokens().create(name);
            var issuer = api.server().get().environment();
            var address =
                    api.members().get(issuer.serverName()).value().url().replace("https://", "");
            return new Invitation(name, token.encode(), address, issuer.certificate());
        });
    }

    @Override
    public void revoke(String name) {
        run(() -> api.joinTokens().revoke(name));
    }

    @Override
    public void join(Invitation invitation, String address, List<MemberConfigKey> config) {
        run(() -> {
            var keys = config.stream().filter(key -> definitions.isKnown(key.key())).toList();
            await(
                    api.cluster()
                            .join(
                                    new ClusterCalls.ClusterJoin(
                                            invitation.name(),
                                            listenOn(address),
                                            invitation.address(),
                                            invitation.certificate(),
                                            invitation.token(),
                                            keys)));
        });
    }

    @Override
    public void forget(String name) {
        run(() -> {
            var member =
                    api.members().list().stream()
                            .filter(one -> one.serverName().equals(name))
                            .findFirst();
            if (member.isEmpty()) {
                return;
            }
            if (member.get().condition() != MemberStatus.OFFLINE
                    || ServiceAddress.isMarked(member.get())
                    || api.instances().list().stream()
                            .anyMatch(instance -> instance.location().equals(name))) {
                throw CloudException.of("plan.daemon.stillMember", name);
            }
            api.members().remove(name, true);
        });
    }

    @Override
    public void configureMember(String name, String failureDomain, Map<String, String> config) {
        run(() ->
                api.members()
                        .change(
                                name,
                                present -> {
                                    var keys = new HashMap<>(present.config());
                                    keys.putAll(config);
                                    keys.values().removeIf(String::isEmpty);
                                    var domain =
                                            failureDomain.isEmpty()
                                                    ? present.failureDomain()
                                                    : failureDomain;
                                    return new MemberUpdate(
                                            present.roles(),
                                            domain,
                                            present.description(),
                                            keys,
                                            present.groups());
                                }));
    }

    @Override
    public void createPool(Definition pool) {
        run(() -> definitions.createPool(pool));
    }

    @Override
    public void testPool(String pool, String volume) {
        run(() -> {
            deleteVolume(pool, volume);
            api.volumes()
                    .create(
                            Project.DEFAULT,
                            pool,
                            api.server().get().environment().serverName(),
                            new StorageVolume.NewVolume(
                                    volume,
                                    StorageVolume.CUSTOM,
                                    StorageVolume.FILESYSTEM,
                                    "",
                                    Map.of("size", TEST_SIZE),
                                    StorageVolume.NewVolume.Source.NONE));
            deleteVolume(pool, volume);
        });
    }

    private void deleteVolume(String pool, String name) {
        api.volumes().list(Project.DEFAULT, pool).stream()
                .filter(volume -> volume.name().equals(name))
                .forEach(volume -> api.volumes().delete(pool, volume));
    }

    @Override
    public void createNetwork(Definition network) {
        run(() -> definitions.createNetwork(network));
    }

    @Override
    public void setDefaults(Map<String, Map<String, String>> devices, Map<String, String> config) {
        run(() -> {
            api.profiles()
                    .change(
                            Project.DEFAULT,
                            "default",
                            new Profile.ProfileUpdate("", Map.of(), devices));
            if (!config.isEmpty()) {
                api.server().set(config);
            }
        });
    }

    @Override
    public void trust(String name, String certificate) {
        try {
            api.certificates().add(name, PemCertificates.parse(certificate).getFirst(), List.of());
        } catch (CertificateException e) {
            throw new CloudException(
                    Notice.error("plan.daemon.failed", String.valueOf(e.getMessage())), e);
        } catch (ClientException e) {
            if (!e.isRefusal(CONFLICT)) {
                throw failure(e);
            }
        }
    }

    @Override
    public String trustToken(String name) {
        return call(() -> api.certificates().createToken(name, List.of()).encode());
    }

    /// Makes the daemon listen on the address, unless it listens on all; returns it with the port.
    private String listenOn(String address) {
        var own = new HostAddress(address, Ports.API).toString();
        var present = api.server().get().config().getOrDefault(LISTEN, "");
        var covering = List.of(own, ":" + Ports.API, "[::]:" + Ports.API, "[::]");
        if (!covering.contains(present)
                && !(present.matches("0\\.0\\.0\\.0(:" + Ports.API + ")?")
                        && !address.contains(":"))) {
            api.server().set(Map.of(LISTEN, own));
        }
        return own;
    }

    /// Waits for a bootstrap or join operation. A daemon that changes its certificate may lose the
    /// operation; it then counts as successful if the server is clustered.
    private void await(Accepted accepted) {
        if (!(accepted instanceof Accepted.Running(var operation))) {
            return;
        }
        switch (api.operations().await(operation, OPERATION_LIMIT)) {
            case OperationOutcome.Succeeded _ -> {}
            case OperationOutcome.Failed(var _, var error) ->
                    throw CloudException.of("plan.daemon.failed", error);
            case OperationOutcome.StillRunning _ ->
                    throw CloudException.connectionLost(
                            Notice.error("plan.daemon.late", OPERATION_LIMIT.toMinutes()), null);
            case OperationOutcome.Forgotten _ -> {
                if (!api.cluster().get().enabled()) {
                    throw CloudException.of("plan.daemon.forgotten");
                }
            }
        }
    }

    private static void run(Runnable requests) {
        try {
            requests.run();
        } catch (ClientException e) {
            throw failure(e);
        }
    }

    private static <T> T call(Supplier<T> requests) {
        try {
            return requests.get();
        } catch (ClientException e) {
            throw failure(e);
        }
    }

    private static CloudException failure(ClientException e) {
        var notice = Notice.error("plan.daemon.failed", e.reason());
        return e.isOutcomeUnknown()
                ? CloudException.connectionLost(notice, e)
                : new CloudException(notice, e);
    }
}
