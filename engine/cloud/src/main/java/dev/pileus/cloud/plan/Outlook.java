package dev.pileus.cloud.plan;

import dev.pileus.base.Subnet;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Predicts which failures a planned cluster will survive, and lists the warnings about its plan.
final class Outlook {
    private final CloudSpec spec;
    private final Survey survey;

    Outlook(CloudSpec spec, Survey survey) {
        this.spec = spec;
        this.survey = survey;
    }

    List<Notice> verdicts() {
        if (spec.members().isEmpty()) {
            return List.of();
        }
        var verdicts = new ArrayList<>(List.of(database()));
        var health = cephHealthWarning();
        health.ifPresent(verdicts::add);
        var failing = failingCephMembers();
        if (!failing.isEmpty()) {
            verdicts.add(Notice.warning("plan.verdict.cephDegraded", NameList.some(failing)));
        } else if (spec.ceph().isPresent() && osdMembers() > 0) {
            if (osdMembers() < CephAdmin.REDUNDANCY) {
                verdicts.add(Notice.warning("plan.verdict.cephFragile", osdMembers()));
            } else if (health.isEmpty()) {
                verdicts.add(Notice.info("plan.verdict.ceph", CephAdmin.REDUNDANCY));
            }
        }
        return verdicts;
    }

    List<Notice> cautions() {
        var cautions = new ArrayList<Notice>();
        for (var server : survey.servers()) {
            server.checks().stream()
                    .filter(check -> check.level() == Notice.Level.WARNING)
                    .forEach(check -> cautions.add(check.about(server.name())));
        }
        survey.existing().ifPresent(facts -> cautions.addAll(Inheritance.cautions(facts)));
        var loops =
                spec.members().stream()
                        .filter(this::usesLoopDevice)
                        .map(CloudSpec.Member::name)
                        .toList();
        if (!loops.isEmpty()) {
            cautions.add(Notice.warning("plan.caution.loopDevice", NameList.some(loops)));
        }
        if (subnets().size() > 1) {
            cautions.add(Notice.warning("plan.caution.subnets", NameList.some(subnets())));
        }
        spec.ceph().ifPresent(ceph -> cautions.addAll(ceph(ceph)));
        cautions.addAll(new VersionRules(survey).cautions(spec));
        if (survey.existing().isEmpty()) {
            cautions.addAll(gaps());
        }
        return cautions;
    }

    /// Returns the verdict on whether the cluster database survives a member's failure. It promises
    /// nothing for an existing cluster, whose number of voters is its own setting.
    private Notice database() {
        var names = new HashSet<String>();
        spec.members().forEach(member -> names.add(member.name()));
        survey.existing()
                .ifPresent(
                        facts -> facts.members().forEach(member -> names.add(member.serverName())));
        if (names.size() < 3) {
            return Notice.warning("plan.verdict.fragile", names.size());
        }
        return Notice.info(
                survey.existing().isPresent() ? "plan.verdict.grows" : "plan.verdict.database",
                names.size());
    }

    /// Returns a warning that quotes the existing Ceph's health checks; empty if it is healthy.
    private Optional<Notice> cephHealthWarning() {
        return survey.target()
                .flatMap(Survey.Target::ceph)
                .map(Survey.ManagedCeph::status)
                .filter(status -> !status.health().equals("HEALTH_OK"))
                .map(status ->
                        Notice.warning(
                                "plan.verdict.cephUnhealthy",
                                status.health(),
                                status.checks().stream()
                                        .map(CephStatus.Check::summary)
                                        .collect(Collectors.joining("; "))));
    }

    /// Returns the existing members whose Ceph monitor or OSDs are down. Ceph stays degraded after
    /// the set-up, since an added server does not take over a failed monitor.
    private List<String> failingCephMembers() {
        return survey.target().flatMap(Survey.Target::ceph).stream()
                .flatMap(ceph -> ceph.status().members().stream())
                .filter(one -> one.osdsUp() < one.osds() || (one.monitor() && !one.inQuorum()))
                .map(CephStatus.Member::name)
                .toList();
    }

    private int osdMembers() {
        var names = new HashSet<String>();
        spec.members().stream()
                .filter(member -> !member.osds().isEmpty())
                .forEach(member -> names.add(member.name()));
        survey.target().flatMap(Survey.Target::ceph).stream()
                .flatMap(ceph -> ceph.status().members().stream())
                .filter(member -> member.osdsUp() > 0)
                .forEach(member -> names.add(member.name()));
        return names.size();
    }

    private List<Notice> ceph(CloudSpec.Ceph ceph) {
        var cautions = new ArrayList<Notice>();
        if (spec.members().stream()
                .flatMap(member -> member.osds().stream())
                .anyMatch(DiskChoice::isLoopFile)) {
            cautions.add(Notice.warning("plan.caution.loopFile"));
        }
        var domains =
                spec.members().stream()
                        .filter(member -> !member.osds().isEmpty())
                        .map(CloudSpec.Member::failureDomain)
                        .filter(domain -> !domain.isEmpty())
                        .toList();
        if (Set.copyOf(domains).size() < domains.size()) {
            cautions.add(Notice.warning("plan.caution.domains"));
        }
        if (ceph.healAfter() > 0 && CloudProposal.defaultCeph(survey).healAfter() == 0) {
            cautions.add(Notice.warning("plan.caution.unfenced"));
        }
        return cautions;
    }

    private List<Notice> gaps() {
        var cautions = new ArrayList<Notice>();
        if (spec.localDriver().isEmpty() && spec.ceph().isEmpty()) {
            cautions.add(Notice.warning("plan.caution.noPool"));
        }
        switch (spec.network().kind()) {
            case NONE -> cautions.add(Notice.warning("plan.caution.noNetwork"));
            case BRIDGE -> cautions.add(Notice.info("plan.caution.bridge"));
            case MACVLAN -> cautions.add(Notice.info("plan.caution.macvlan"));
            case FAN -> cautions.add(Notice.info("plan.caution.fan"));
        }
        return cautions;
    }

    /// Returns the distinct subnets of the members' addresses. They may differ, since a server with
    /// several interfaces may have been discovered on any of them.
    private List<String> subnets() {
        return spec.members().stream()
                .flatMap(member ->
                        survey
                                .server(member.name())
                                .flatMap(SurveyedServer::report)
                                .flatMap(report -> LanSubnets.around(member.address(), report))
                                .stream())
                .map(Subnet::toString)
                .distinct()
                .toList();
    }

    private boolean usesLoopDevice(CloudSpec.Member member) {
        var report = survey.server(member.name()).flatMap(SurveyedServer::report);
        return member.disks().stream()
                .flatMap(choice -> report.flatMap(known -> DiskRules.find(known, choice)).stream())
                .anyMatch(disk -> disk.type().equals("loop"));
    }
}
