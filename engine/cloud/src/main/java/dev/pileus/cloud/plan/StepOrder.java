package dev.pileus.cloud.plan;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CloudSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Puts the steps of a build in order. No disk is erased before every server has answered, and in a
/// new cluster not before every server has joined.
final class StepOrder {
    private final CloudSpec spec;
    private final Survey survey;
    private final List<BuildStep> steps = new ArrayList<>();

    private StepOrder(CloudSpec spec, Survey survey) {
        this.spec = spec;
        this.survey = survey;
    }

    static List<BuildStep> of(CloudSpec spec, Survey survey) {
        var order = new StepOrder(spec, survey);
        if (spec.members().isEmpty()) {
            return List.of();
        }
        order.each(BuildStep.Action.CHECK, spec.members());
        if (survey.existing().isPresent()) {
            order.addServers();
        } else {
            order.newCluster();
        }
        if (spec.ceph().isPresent()) {
            order.cephTests();
        }
        return List.copyOf(order.steps);
    }

    /// Returns the name of the member that bootstraps the new cluster, or that an earlier run has
    /// already put in it.
    static String founder(CloudSpec spec, Survey survey) {
        var begun =
                survey.probes().stream()
                        .filter(ServerProbe::hasBegun)
                        .map(ServerProbe::name)
                        .toList();
        return spec.members().stream()
                .map(CloudSpec.Member::name)
                .filter(begun::contains)
                .findFirst()
                .orElse(spec.members().getFirst().name());
    }

    private void newCluster() {
        var founder = founder(spec, survey);
        add(BuildStep.Action.BOOTSTRAP, founder);
        each(
                BuildStep.Action.JOIN,
                spec.members().stream().filter(one -> !one.name().equals(founder)).toList());
        failureDomains();
        localDisks();
        if (!spec.localDriver().isEmpty()) {
            add(BuildStep.Action.LOCAL_POOL, "");
        }
        if (spec.ceph().isPresent()) {
            add(BuildStep.Action.CEPH_BOOTSTRAP, spec.members().getFirst().name());
            each(BuildStep.Action.CEPH_CLIENT, spec.members().subList(1, spec.members().size()));
            cephDaemons();
            add(BuildStep.Action.REMOTE_POOLS, "");
        }
        if (spec.network().kind() != CloudSpec.Network.Kind.NONE) {
            add(BuildStep.Action.NETWORK, "");
        }
        add(BuildStep.Action.DEFAULTS, "");
    }

    /// Adds the steps for joining an existing cluster. Disks and Ceph keys come before the join,
    /// since a joining daemon sets up the cluster's pools at once.
    private void addServers() {
        if (spec.ceph().isPresent()) {
            each(BuildStep.Action.CEPH_CLIENT, spec.members());
        }
        localDisks();
        each(BuildStep.Action.JOIN, spec.members());
        failureDomains();
        if (spec.ceph().isPresent()) {
            cephDaemons();
        }
    }

    /// Adds a test of the shared pools for each server whose Pileus has that call.
    private void cephTests() {
        survey.reports().stream()
                .filter(VersionRules::checksStorage)
                .forEach(report -> add(BuildStep.Action.CEPH_TEST, report.name()));
    }

    private void failureDomains() {
        each(
                BuildStep.Action.FAILURE_DOMAIN,
                spec.members().stream().filter(one -> !one.failureDomain().isEmpty()).toList());
    }

    private void localDisks() {
        for (var member : spec.members()) {
            member.local()
                    .filter(disk -> !disk.isLoopFile())
                    .ifPresent(disk ->
                            steps.add(
                                    new BuildStep(
                                            BuildStep.Action.ERASE_LOCAL,
                                            member.name(),
                                            Optional.of(disk))));
        }
    }

    /// Adds the steps for Ceph's daemons and pools. `cloud serve` starts first, because that step
    /// marks the member as running Ceph: an unmarked member could be removed without regard to its
    /// Ceph daemons.
    private void cephDaemons() {
        each(BuildStep.Action.CEPH_SERVICE, spec.members());
        each(BuildStep.Action.CEPH_CONTROL, controlMembers());
        for (var member : spec.members()) {
            member.osds()
                    .forEach(disk ->
                            steps.add(
                                    new BuildStep(
                                            BuildStep.Action.OSD,
                                            member.name(),
                                            Optional.of(disk))));
        }
        add(BuildStep.Action.CEPH_POOLS, "");
    }

    /// Returns the members that get the Ceph monitors still missing, preferring different failure
    /// domains.
    private List<CloudSpec.Member> controlMembers() {
        long present =
                survey.target().flatMap(Survey.Target::ceph).stream()
                        .flatMap(ceph -> ceph.status().members().stream())
                        .filter(member -> member.monitor() && spec.member(member.name()).isEmpty())
                        .count();
        var domains = new HashSet<String>();
        var spread =
                spec.members().stream()
                        .filter(member -> domains.add(member.failureDomain()))
                        .toList();
        return Stream.concat(spread.stream(), spec.members().stream())
                .distinct()
                .limit(Math.max(0, CephAdmin.REDUNDANCY - present))
                .toList();
    }

    private void each(BuildStep.Action action, List<CloudSpec.Member> members) {
        members.forEach(member -> add(action, member.name()));
    }

    private void add(BuildStep.Action action, String member) {
        steps.add(new BuildStep(action, member, Optional.empty()));
    }
}
