package dev.pileus.cloud.plan;

import dev.pileus.api.MemberStatus;
import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A snapshot of the servers of a cluster set-up, each checked against the others. Immutable.
public final class Survey {
    /// The maximum number of existing cluster members to which each new server tests its
    /// connection.
    private static final int PROBED_MEMBERS = 20;

    private final List<ServerProbe> probes;
    private final Optional<Target> target;
    private final Map<String, ClusterFacts> begun;
    private final List<SurveyedServer> servers;
    private final SharedDisks sharedDisks;

    /// The cluster to which servers are added.
    ///
    /// @param ceph empty unless Pileus has set up its Ceph
    record Target(ExistingCluster cluster, ClusterFacts facts, Optional<ManagedCeph> ceph) {}

    record ManagedCeph(CephSetup.CephAccess access, CephStatus status) {}

    /// Creates a survey by checking the probed servers against each other.
    ///
    /// @param begun the clusters of unfinished set-ups, by fingerprint
    /// @param sharedDisks of all inspected servers, since one that is left out may use a disk
    private Survey(
            List<ServerProbe> probes,
            Optional<Target> target,
            Map<String, ClusterFacts> begun,
            SharedDisks sharedDisks) {
        this.sharedDisks = sharedDisks;
        this.probes = probes;
        this.target = target;
        this.begun = begun;
        var checks = new ServerChecks(probes, existing(), sharedDisks);
        servers =
                probes.stream()
                        .map(one ->
                                new SurveyedServer(
                                        one.name(),
                                        one.address(),
                                        one.server().host(),
                                        one.report(),
                                        checks.of(one)))
                        .toList();
    }

    /// Inspects the servers and tries the connections between all of them. Blocks for some seconds,
    /// and changes nothing. A server that fails gets an error among its checks.
    ///
    /// @param existing the cluster to which they would be added
    /// @throws CloudException if that cluster or its Ceph does not answer
    public static Survey take(
            List<FoundServer> found, Optional<ExistingCluster> existing, InstantSource time) {
        var target = existing.map(Survey::read);
        var members =
                target.stream()
                        .flatMap(cluster -> cluster.facts().members().stream())
                        .filter(member -> member.condition() == MemberStatus.ONLINE)
                        .flatMap(member ->
                                HostAddress.tryParse(member.url().replace("https://", "")).stream())
                        .limit(PROBED_MEMBERS)
                        .toList();
        var probes = ServerProbe.take(found, members, time);
        var reports = probes.stream().flatMap(one -> one.report().stream()).toList();
        return new Survey(probes, target, begunClusters(probes), new SharedDisks(reports));
    }

    /// Returns the servers in the order in which they were given.
    public List<SurveyedServer> servers() {
        return servers;
    }

    public Optional<SurveyedServer> server(String name) {
        return servers.stream().filter(server -> server.name().equals(name)).findFirst();
    }

    /// Returns the survey restricted to the named servers, checked only against each other. Does
    /// not block.
    public Survey only(Set<String> names) {
        return new Survey(
                probes.stream().filter(one -> names.contains(one.name())).toList(),
                target,
                begun,
                sharedDisks);
    }

    /// Returns the cluster to which the servers would be added; empty for a new cluster.
    public Optional<ClusterFacts> existing() {
        return target.map(Target::facts);
    }

    /// Returns the choices of a set-up that has begun on these servers and has not ended, with the
    /// paths that the disks of each server have now.
    public Optional<CloudSpec> unfinished() {
        return probes.stream()
                .sorted(Comparator.comparing(one -> !one.hasBegun()))
                .flatMap(one -> one.report().flatMap(HostReport::unfinished).stream())
                .findFirst()
                .map(this::withCurrentPaths);
    }

    private CloudSpec withCurrentPaths(CloudSpec recorded) {
        var spec = recorded;
        for (var report : reports()) {
            spec = spec.withCurrentPaths(report.name(), report.disks());
        }
        return spec;
    }

    /// Returns a warning if a server's disk also appears on another server or under another name.
    public Optional<Notice> sharing(String server, HostReport.Disk disk) {
        return sharedDisks.warning(server, disk);
    }

    SharedDisks sharedDisks() {
        return sharedDisks;
    }

    Optional<Target> target() {
        return target;
    }

    /// Returns the new cluster as far as an unfinished set-up has formed it.
    Optional<ClusterFacts> begun() {
        return probes.stream()
                .filter(one -> target.isEmpty() && one.hasBegun())
                .flatMap(
                        one -> one.daemon().map(daemon -> begun.get(daemon.fingerprint())).stream())
                .findFirst();
    }

    List<ServerProbe> probes() {
        return probes;
    }

    List<HostReport> reports() {
        return probes.stream().flatMap(one -> one.report().stream()).toList();
    }

    private static Target read(ExistingCluster cluster) {
        var facts =
                cluster.daemon()
                        .cluster()
                        .orElseThrow(() -> CloudException.of("plan.cluster.standalone"));
        if (!facts.hasManagedCeph()) {
            return new Target(cluster, facts, Optional.empty());
        }
        try (var member = cluster.services().openAny(facts.members())) {
            var ceph = new ManagedCeph(member.cephAdmin().access(), member.cephAdmin().status());
            return new Target(cluster, facts, Optional.of(ceph));
        }
    }

    private static Map<String, ClusterFacts> begunClusters(List<ServerProbe> probes) {
        var clusters = new HashMap<String, ClusterFacts>();
        for (var one : probes) {
            var fingerprint = one.daemon().map(HostReport.Daemon::fingerprint).orElse("");
            if (one.hasBegun() && !clusters.containsKey(fingerprint)) {
                try {
                    one.server()
                            .host()
                            .daemon()
                            .cluster()
                            .ifPresent(facts -> clusters.put(fingerprint, facts));
                } catch (CloudException noQuorum) {
                    // Ignores the error: another member may answer, and otherwise the build fails
                    // at its first step and reports the cause.
                }
            }
        }
        return clusters;
    }
}
