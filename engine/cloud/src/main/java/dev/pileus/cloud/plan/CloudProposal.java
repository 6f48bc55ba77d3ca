package dev.pileus.cloud.plan;

import dev.pileus.api.Product;
import dev.pileus.base.Subnet;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Proposes the disks, storage and network of a cluster set-up, and tells which alternatives the
/// servers support.
public final class CloudProposal {
    /// The default time, in seconds, before an offline member's instances are moved; long enough
    /// that a reboot without evacuation does not trigger it.
    public static final int USUAL_HEAL_AFTER = 300;

    private static final List<Integer> CEPH_PORTS =
            Stream.concat(Ports.CEPH.stream(), Stream.of(Ports.SERVICE)).toList();

    private CloudProposal() {}

    /// Returns the choices of an unfinished set-up on these servers, else defaults. The defaults
    /// use only disks that hold nothing, and no loop devices, which are gone after a reboot.
    ///
    /// @param newId the id of the set-up, unless it goes on with an unfinished one
    public static CloudSpec of(Survey survey, String newId) {
        var fresh = fresh(survey, newId);
        return survey.unfinished().map(earlier -> resumed(earlier, fresh)).orElse(fresh);
    }

    /// Returns the drivers that all servers offer for the local pool, the preferred one first.
    public static List<String> localDrivers(Survey survey) {
        return HostReport.Feature.LOCAL_DRIVERS.stream()
                .filter(driver -> lacking(survey, driver).isEmpty())
                .toList();
    }

    /// Returns the kinds of network that all servers offer, the preferred one first.
    public static List<CloudSpec.Network.Kind> networkKinds(Survey survey) {
        return Stream.of(CloudSpec.Network.Kind.values())
                .filter(kind -> networkObstacles(survey, kind).isEmpty())
                .toList();
    }

    /// Returns why a kind of network is not offered; empty if it is.
    public static List<Notice> networkObstacles(Survey survey, CloudSpec.Network.Kind kind) {
        return switch (kind) {
            case FAN -> lacking(survey, HostReport.Feature.FAN);
            case MACVLAN -> lacking(survey, HostReport.Feature.MACVLAN);
            case BRIDGE -> lacking(survey, HostReport.Feature.BRIDGE);
            case NONE -> List.of();
        };
    }

    /// Returns why Ceph is not offered; empty if it is.
    public static List<Notice> cephObstacles(Survey survey) {
        var obstacles = new ArrayList<>(lacking(survey, HostReport.Feature.CEPH));
        obstacles.addAll(new VersionRules(survey).keyObstacles());
        for (var server : survey.probes()) {
            var closed =
                    survey.probes().stream()
                            .flatMap(other ->
                                    other
                                            .unreachable()
                                            .getOrDefault(server.address(), List.of())
                                            .stream())
                            .toList();
            ports(closed)
                    .ifPresent(ports ->
                            obstacles.add(
                                    Notice.error("plan.ceph.portsClosed", server.name(), ports)));
            ports(server.busyPorts())
                    .filter(_ -> server.report().flatMap(HostReport::unfinished).isEmpty())
                    .ifPresent(ports ->
                            obstacles.add(
                                    Notice.error("plan.ceph.portsBusy", server.name(), ports)));
        }
        return obstacles;
    }

    /// Returns why only privileged containers could use CephFS, which is then offered but not
    /// proposed.
    public static List<Notice> cephfsLimits(Survey survey) {
        return new VersionRules(survey).cephfsLimits();
    }

    /// Returns the default Ceph settings. Automatic healing is on only if all servers run the
    /// Pileus engine, since only it fences a member that it considers dead.
    public static CloudSpec.Ceph defaultCeph(Survey survey) {
        boolean fences =
                survey.probes().stream()
                        .flatMap(one -> one.daemon().stream())
                        .allMatch(daemon -> daemon.product() == Product.PILEUS);
        return new CloudSpec.Ceph(
                lacking(survey, HostReport.Feature.CEPHFS).isEmpty()
                        && cephfsLimits(survey).isEmpty(),
                subnet(survey).map(Subnet::toString).orElse(""),
                "",
                fences ? USUAL_HEAL_AFTER : 0);
    }

    /// Returns the default settings for a network of the given kind.
    public static CloudSpec.Network network(Survey survey, CloudSpec.Network.Kind kind) {
        var underlay =
                subnet(survey)
                        .filter(_ -> kind == CloudSpec.Network.Kind.FAN)
                        .map(lan -> new Subnet(lan.address(), lan.length() >= 24 ? 24 : 16))
                        .filter(LanSubnets::isFanUnderlay);
        return new CloudSpec.Network(kind, underlay.map(Subnet::toString).orElse(""));
    }

    /// Returns, for each server that cannot use a feature, the reason.
    public static List<Notice> lacking(Survey survey, String feature) {
        return survey.reports().stream()
                .flatMap(report ->
                        lacks(survey, report, feature)
                                .map(why -> why.about(report.name()))
                                .stream())
                .toList();
    }

    private static Optional<Notice> lacks(Survey survey, HostReport report, String feature) {
        var missing = report.lacks(feature);
        return missing.isEmpty() && feature.equals("zfs")
                ? new VersionRules(survey).zfsObstacle(report)
                : missing;
    }

    private static CloudSpec fresh(Survey survey, String id) {
        var spec =
                survey.target()
                        .map(target -> Inheritance.spec(id, target))
                        .orElseGet(() -> newCluster(survey, id));
        var members =
                survey.servers().stream()
                        .flatMap(server ->
                                server
                                        .report()
                                        .map(report ->
                                                member(survey, server.address(), report, spec))
                                        .stream())
                        .toList();
        return spec.withMembers(members);
    }

    private static CloudSpec newCluster(Survey survey, String id) {
        long withDisks =
                survey.reports().stream()
                        .filter(report -> !freeDisks(survey, report).isEmpty())
                        .count();
        var ceph =
                Optional.of(defaultCeph(survey))
                        .filter(_ ->
                                withDisks >= CephAdmin.REDUNDANCY
                                        && cephObstacles(survey).isEmpty());
        // Never proposes macvlan by default: it puts instances on the LAN.
        var network =
                networkKinds(survey).stream()
                        .filter(kind -> kind != CloudSpec.Network.Kind.MACVLAN)
                        .map(kind -> network(survey, kind))
                        .filter(one ->
                                one.kind() != CloudSpec.Network.Kind.FAN
                                        || !one.underlay().isEmpty())
                        .findFirst()
                        .orElse(CloudSpec.Network.NONE);
        return new CloudSpec(
                id, List.of(), localDrivers(survey).stream().findFirst().orElse(""), ceph, network);
    }

    /// Gives the smallest free disk to the local pool, unless Ceph needs it, and the others to
    /// Ceph.
    private static CloudSpec.Member member(
            Survey survey, String address, HostReport report, CloudSpec spec) {
        var free = freeDisks(survey, report);
        boolean takesDisk = !spec.localDriver().isEmpty() && !spec.localDriver().equals("dir");
        int local = takesDisk && free.size() > (spec.ceph().isPresent() ? 1 : 0) ? 1 : 0;
        var uplink =
                report.nics().stream()
                        .filter(nic -> nic.obstacle().isEmpty())
                        .min(Comparator.comparing(nic -> !nic.addresses().isEmpty()))
                        .map(HostReport.Nic::name);
        return new CloudSpec.Member(
                report.name(),
                address,
                "",
                free.stream().limit(local).findFirst(),
                spec.ceph().isPresent() ? free.subList(local, free.size()) : List.of(),
                uplink.orElse(""));
    }

    /// Returns the disks of a server that may be proposed, the smallest first.
    public static List<DiskChoice> freeDisks(Survey survey, HostReport report) {
        return report.disks().stream()
                .filter(disk ->
                        disk.state() == HostReport.Disk.State.FREE && !disk.type().equals("loop"))
                .filter(disk -> survey.sharing(report.name(), disk).isEmpty())
                .sorted(Comparator.comparingLong(HostReport.Disk::size))
                .map(disk -> DiskChoice.of(disk, false))
                .toList();
    }

    /// Returns the unfinished set-up's spec with those of its members that are still present, in
    /// their order, followed by the new servers without disks.
    private static CloudSpec resumed(CloudSpec earlier, CloudSpec fresh) {
        var kept =
                earlier.members().stream()
                        .filter(member -> fresh.member(member.name()).isPresent());
        var added =
                fresh.members().stream()
                        .filter(member -> earlier.member(member.name()).isEmpty())
                        .map(member -> member.withDisks(Optional.empty(), List.of()));
        return earlier.withMembers(Stream.concat(kept, added).toList());
    }

    private static Optional<Subnet> subnet(Survey survey) {
        return survey.servers().stream()
                .flatMap(server ->
                        server
                                .report()
                                .flatMap(report -> LanSubnets.around(server.address(), report))
                                .stream())
                .findFirst();
    }

    private static Optional<String> ports(List<Integer> among) {
        var ports = CEPH_PORTS.stream().filter(among::contains).map(String::valueOf).toList();
        return ports.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", ports));
    }
}
