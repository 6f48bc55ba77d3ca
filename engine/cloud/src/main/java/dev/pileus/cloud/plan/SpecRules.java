package dev.pileus.cloud.plan;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.StoragePool;
import dev.pileus.base.Subnet;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the errors that prevent a set-up's choices from being built on the surveyed servers.
final class SpecRules {
    private final CloudSpec spec;
    private final Survey survey;
    private final List<Notice> found = new ArrayList<>();

    SpecRules(CloudSpec spec, Survey survey) {
        this.spec = spec;
        this.survey = survey;
    }

    List<Notice> obstacles() {
        if (spec.members().isEmpty()) {
            return List.of(Notice.error("plan.noServers"));
        }
        spec.members().forEach(this::member);
        if (!spec.localDriver().isEmpty()) {
            found.addAll(CloudProposal.lacking(survey, spec.localDriver()));
        }
        spec.ceph().ifPresent(this::ceph);
        network();
        absentMembers();
        survey.target().ifPresent(this::sameAsCluster);
        survey.begun().ifPresent(this::sameAsBegun);
        return found.stream().distinct().toList();
    }

    private void member(CloudSpec.Member member) {
        var server = survey.server(member.name());
        if (server.isEmpty()) {
            found.add(Notice.error("plan.notFound", member.name()));
            return;
        }
        var own = new ArrayList<Notice>();
        survey.servers().stream()
                .filter(one -> one.name().equals(member.name()))
                .forEach(one -> own.addAll(one.checks()));
        server.get()
                .report()
                .ifPresent(report -> {
                    own.addAll(DiskRules.obstacles(spec, member, report));
                    for (var choice : member.disks()) {
                        DiskRules.find(report, choice)
                                .flatMap(disk ->
                                        survey.sharedDisks().obstacle(spec, member.name(), disk))
                                .ifPresent(own::add);
                    }
                    if (LanSubnets.around(member.address(), report).isEmpty()) {
                        own.add(Notice.error("plan.address", member.address()));
                    }
                    if (spec.network().kind() == CloudSpec.Network.Kind.MACVLAN) {
                        uplink(member, report).ifPresent(own::add);
                    }
                });
        if (member.local().isPresent() && List.of("", "dir").contains(spec.localDriver())) {
            own.add(Notice.error("plan.disk.noDriver"));
        }
        if (!member.osds().isEmpty() && spec.ceph().isEmpty()) {
            own.add(Notice.error("plan.disk.noCeph"));
        }
        own.stream()
                .filter(Notice::isError)
                .forEach(notice -> found.add(notice.about(member.name())));
    }

    private static Optional<Notice> uplink(CloudSpec.Member member, HostReport report) {
        var nic =
                report.nics().stream()
                        .filter(one -> one.name().equals(member.uplink()))
                        .findFirst();
        if (nic.isEmpty()) {
            return Optional.of(
                    member.uplink().isEmpty()
                            ? Notice.error("plan.uplink.none")
                            : Notice.error("plan.uplink.missing", member.uplink()));
        }
        return nic.get()
                .obstacle()
                .map(why ->
                        new Notice(
                                Notice.Level.ERROR, why.key(), why.arguments(), member.uplink()));
    }

    private void ceph(CloudSpec.Ceph ceph) {
        found.addAll(CloudProposal.cephObstacles(survey));
        if (ceph.cephfs()) {
            found.addAll(CloudProposal.lacking(survey, HostReport.Feature.CEPHFS));
        }
        if (survey.existing().isEmpty()
                && spec.members().stream().allMatch(member -> member.osds().isEmpty())) {
            found.add(Notice.error("plan.ceph.noDisks"));
        }
        allInside(ceph.publicNetwork());
        if (!ceph.internalNetwork().isEmpty()) {
            allInside(ceph.internalNetwork());
        }
    }

    private void network() {
        var network = spec.network();
        found.addAll(CloudProposal.networkObstacles(survey, network.kind()));
        if (network.kind() != CloudSpec.Network.Kind.FAN) {
            return;
        }
        if (Subnet.parse(network.underlay().strip()).filter(LanSubnets::isFanUnderlay).isEmpty()) {
            found.add(Notice.error("plan.fan.underlay", network.underlay()));
        } else {
            allInside(network.underlay());
        }
    }

    private void allInside(String text) {
        var subnet = Subnet.parse(text.strip());
        if (subnet.isEmpty()) {
            found.add(Notice.error("plan.subnet.invalid", text));
            return;
        }
        survey.reports().stream()
                .filter(report -> LanSubnets.addressIn(subnet.get(), report, "").isEmpty())
                .forEach(report ->
                        found.add(Notice.error("plan.subnet.outside", text).about(report.name())));
    }

    /// Reports members of the partly built cluster that the spec leaves out, since pools and
    /// networks are created on all members at once. Also reports an existing cluster's pools that
    /// are not fully created.
    private void absentMembers() {
        survey.begun().stream()
                .flatMap(facts -> facts.members().stream())
                .map(ClusterMember::serverName)
                .filter(name -> spec.member(name).isEmpty())
                .forEach(name -> found.add(Notice.error("plan.absent", name)));
        survey.existing().stream()
                .flatMap(facts -> facts.pools().stream())
                .filter(pool -> !pool.status().equals(StoragePool.CREATED))
                .forEach(pool -> found.add(Notice.error("plan.add.unfinished", pool.name())));
    }

    private void sameAsCluster(Survey.Target target) {
        var given = Inheritance.spec(spec.id(), target);
        if (!given.localDriver().equals(spec.localDriver())
                || !given.network().equals(spec.network())
                || !given.ceph()
                        .map(CloudSpec.Ceph::publicNetwork)
                        .equals(spec.ceph().map(CloudSpec.Ceph::publicNetwork))) {
            found.add(Notice.error("plan.add.differs"));
        }
    }

    /// Reports an error if the settings of a resumed set-up conflict with what its earlier run may
    /// have created: they have another set-up id, local pool driver or Ceph subnets, or add a
    /// member although pools already exist.
    private void sameAsBegun(ClusterFacts facts) {
        var earlier = survey.unfinished().orElse(spec);
        boolean otherPool =
                facts.pools().stream()
                        .anyMatch(pool ->
                                pool.name().equals(CloudSpec.LOCAL_POOL)
                                        && !pool.driver().equals(spec.localDriver()));
        boolean otherCeph =
                facts.hasManagedCeph()
                        && !earlier.ceph()
                                .map(SpecRules::subnets)
                                .equals(spec.ceph().map(SpecRules::subnets));
        boolean definitionsLackMember =
                !facts.pools().isEmpty()
                        && spec.members().stream()
                                .anyMatch(member -> facts.member(member.name()).isEmpty());
        if (!earlier.id().equals(spec.id()) || otherPool || otherCeph || definitionsLackMember) {
            found.add(Notice.error("plan.begun.differs"));
        }
    }

    private static List<String> subnets(CloudSpec.Ceph ceph) {
        return List.of(ceph.publicNetwork(), ceph.internalNetwork());
    }
}
