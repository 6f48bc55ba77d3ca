package dev.pileus.model.health.checks;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds cluster groups with virtual machines whose members of one architecture have processors of
/// different vendors. A live migration between those can crash the guest.
final class CpuMixCheck implements HealthCheck {
    /// A cluster group and an architecture, which together identify the members between which a
    /// virtual machine may move.
    private record Pool(String group, String architecture) {}

    @Override
    public void run(CheckRun run) {
        var hosts =
                VmNotLiveCheck.machines(run).stream()
                        .map(Instance::location)
                        .collect(Collectors.toSet());
        if (hosts.isEmpty()) {
            return;
        }
        var vendors = run.ofMembers(MemberFacts::cpuVendor);
        var pools = new LinkedHashMap<Pool, List<String>>();
        for (var image : run.image().members()) {
            var member = image.member();
            for (var group : member.groups().isEmpty() ? List.of("default") : member.groups()) {
                pools.computeIfAbsent(
                                new Pool(group, member.architecture()), _ -> new ArrayList<>())
                        .add(image.name());
            }
        }
        var reported = new HashSet<String>();
        pools.forEach((pool, members) -> {
            var known = new LinkedHashMap<String, String>();
            members.forEach(name ->
                    Optional.ofNullable(vendors.get(name))
                            .ifPresent(vendor -> known.put(name, vendor)));
            var byVendor = CheckRun.byValue(known);
            if (byVendor.size() > 1
                    && members.stream().anyMatch(hosts::contains)
                    && reported.add(pool.group())) {
                run.found(
                        Severity.WARNING,
                        pool.group(),
                        byVendor.size(),
                        Phrase.of("health.cpu", pool.group()),
                        CheckRun.spread(byVendor),
                        Remedy.show(
                                Phrase.of("health.cpu.advice"), new Entity.Group(pool.group())));
            }
        });
    }
}
