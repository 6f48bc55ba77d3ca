package dev.pileus.cloud.plan;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.base.Subnet;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.ServiceAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out single steps of a build. Thread-safe.
final class BuildActions {
    private static final Logger LOG = LoggerFactory.getLogger(BuildActions.class);

    private final CloudSpec spec;
    private final Survey survey;
    private final SetupDefinitions definitions;

    /// The stable device path of each member's local pool disk, once that disk is claimed and
    /// erased.
    private final Map<String, String> localDevices = new ConcurrentHashMap<>();

    BuildActions(CloudSpec spec, Survey survey) {
        this.spec = spec;
        this.survey = survey;
        definitions = new SetupDefinitions(spec, localDevices);
    }

    /// Returns the daemon that receives cluster-wide calls: that of the existing cluster, or else
    /// of the founding member.
    DaemonSetup cluster() {
        return survey.target()
                .map(target -> target.cluster().daemon())
                .orElseGet(() -> host(StepOrder.founder(spec, survey)).daemon());
    }

    /// Runs one step of the cluster build.
    ///
    /// @throws CloudException if it fails
    void run(BuildStep step) {
        var name = step.member();
        switch (step.action()) {
            case CHECK -> check(member(name));
            case BOOTSTRAP -> host(name).daemon().bootstrap(name, member(name).address());
            case JOIN -> join(member(name));
            case FAILURE_DOMAIN ->
                    cluster().configureMember(name, member(name).failureDomain(), Map.of());
            case ERASE_LOCAL -> localDevices.put(name, claim(step));
            case LOCAL_POOL -> cluster().createPool(definitions.localPool());
            case CEPH_BOOTSTRAP ->
                    host(name)
                            .ceph()
                            .bootstrap(fsid(), name, cephAddress(name), spec.ceph().orElseThrow());
            case CEPH_CLIENT -> host(name).ceph().configure(cephAccess());
            case CEPH_SERVICE -> startService(name);
            case CEPH_CONTROL -> host(name).ceph().addControlDaemons(name, cephAddress(name));
            case OSD -> host(name).ceph().addOsd(name, step.disk().orElseThrow(), claim(step));
            case CEPH_POOLS -> cephAdmin().ensurePools(spec.ceph().orElseThrow().cephfs());
            case REMOTE_POOLS -> definitions.remotePools().forEach(cluster()::createPool);
            case CEPH_TEST -> testSharedPools(name);
            case NETWORK -> cluster().createNetwork(definitions.network());
            case DEFAULTS ->
                    cluster().setDefaults(definitions.devices(), definitions.serverConfig());
        }
    }

    /// Marks the set-up as finished on each server, and returns a warning for each server on which
    /// that fails.
    List<Notice> finish() {
        return EachServer.map(
                        spec.members(),
                        member -> {
                            try {
                                host(member.name()).host().finish(spec.id());
                                return Optional.<Notice>empty();
                            } catch (CloudException e) {
                                LOG.debug("{} has not heard of the end", member.name(), e);
                                return Optional.of(
                                        Notice.warning("plan.unfinishedRecord", member.name()));
                            }
                        })
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /// Inspects the server again and records the start of the set-up on it. Fails if its chosen
    /// disks or its daemon changed during the review, which may have taken long.
    private void check(CloudSpec.Member member) {
        var host = host(member.name()).host();
        var now = host.inspect();
        var obstacles = DiskRules.obstacles(spec, member, now);
        if (!obstacles.isEmpty()) {
            throw new CloudException(obstacles.getFirst());
        }
        if (!now.daemon().equals(report(member.name()).daemon())) {
            throw CloudException.of("plan.daemonChanged");
        }
        host.begin(spec);
    }

    private void join(CloudSpec.Member member) {
        var name = member.name();
        var facts =
                cluster().cluster().orElseThrow(() -> CloudException.of("plan.cluster.standalone"));
        var daemon = host(name).daemon();
        if (daemon.cluster()
                .filter(own -> own.fingerprint().equals(facts.fingerprint()))
                .isPresent()) {
            return;
        }
        if (facts.member(name).isPresent()) {
            cluster().forget(name);
        }
        var config =
                survey.existing().isPresent()
                        ? Inheritance.memberConfig(facts, member, definitions.localKeys(member))
                        : List.<MemberConfigKey>of();
        var invitation = cluster().invite(name);
        try {
            daemon.join(invitation, member.address(), config);
        } catch (CloudException e) {
            withdraw(name, e);
            throw e;
        }
    }

    /// Cleans up after a failed join: revokes the join token, and removes the member entry if the
    /// server is still standalone. After a lost connection the server may have joined, so its entry
    /// stays until the next run checks it.
    private void withdraw(String name, CloudException failure) {
        try {
            cluster().revoke(name);
            if (!failure.isConnectionLost() && host(name).daemon().cluster().isEmpty()) {
                cluster().forget(name);
            }
        } catch (CloudException e) {
            failure.addSuppressed(e);
        }
    }

    private void startService(String name) {
        var service = host(name).ceph().startService(member(name).address());
        cluster().configureMember(name, "", Map.of(ServiceAddress.KEY, service.encode()));
    }

    /// Tests the set-up's shared pools on a member, except those that its cluster has deleted.
    private void testSharedPools(String name) {
        var volume =
                "pileus-test-"
                        + UUID.nameUUIDFromBytes(
                                (spec.id() + " " + name).getBytes(StandardCharsets.UTF_8));
        for (var pool : definitions.remotePools()) {
            if (survey.existing()
                    .map(facts ->
                            facts.pools().stream().anyMatch(one -> one.name().equals(pool.name())))
                    .orElse(true)) {
                host(name).daemon().testPool(pool.name(), volume);
            }
        }
    }

    private String claim(BuildStep step) {
        var disk = step.disk().orElseThrow();
        return disk.isLoopFile() ? "" : host(step.member()).host().claimDisk(spec.id(), disk);
    }

    /// Returns the Ceph cluster's fsid, derived from the set-up id so that every run of the set-up
    /// gets the same value.
    private String fsid() {
        return UUID.nameUUIDFromBytes(spec.id().getBytes(StandardCharsets.UTF_8)).toString();
    }

    private CephSetup.CephAccess cephAccess() {
        return survey.target()
                .flatMap(Survey.Target::ceph)
                .map(Survey.ManagedCeph::access)
                .orElseGet(() -> cephAdmin().access());
    }

    private CephAdmin cephAdmin() {
        return host(spec.members().getFirst().name()).cephAdmin();
    }

    private String cephAddress(String name) {
        return Subnet.parse(spec.ceph().orElseThrow().publicNetwork().strip())
                .flatMap(subnet ->
                        LanSubnets.addressIn(subnet, report(name), member(name).address()))
                .orElseThrow();
    }

    private CloudSpec.Member member(String name) {
        return spec.member(name).orElseThrow();
    }

    private HostReport report(String name) {
        return survey.server(name).flatMap(SurveyedServer::report).orElseThrow();
    }

    private CloudHost host(String name) {
        return survey.server(name).orElseThrow().host();
    }
}
