package dev.pileus.model.rolling;

import dev.pileus.model.plan.internal.HostService;
import dev.pileus.model.status.DoubtTexts;
import dev.pileus.model.text.Phrase;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Checks that every [HostService] in use can do without the members of a turn. Ceph is asked on
/// their hosts, and its refusal cannot be overruled. For what cannot be asked, the administrator
/// confirms each member.
record HostServiceGate(RunState run, HostRunner hosts) {
    /// Adds its preconditions once all others hold, so that the answers are recent. Blocks.
    Gates mayStop(Gates gates, List<String> turn) {
        var image = gates.survey().image();
        var doubts = HostService.doubts(image);
        if (doubts.isEmpty() || !gates.allPassed()) {
            return gates;
        }
        var unread = doubts.stream().filter(doubt -> HostService.of(doubt).isEmpty()).toList();
        if (!unread.isEmpty()) {
            gates.add(Gate.unknown(Gate.Kind.CLUSTER, DoubtTexts.of(unread)));
            return gates;
        }
        var unasked = new EnumMap<HostService, Phrase>(HostService.class);
        HostService.inUse(image).forEach(service -> unasked.put(service, service.text()));
        if (unasked.containsKey(HostService.CEPH)
                && turn.size() == 1
                && !run.request().isByHand(turn.getFirst())) {
            askCeph(gates, run.member(turn.getFirst()).orElseThrow(), unasked);
        }
        var keys =
                unasked.keySet().stream()
                        .flatMap(service -> turn.stream().map(name -> service + " without " + name))
                        .collect(Collectors.toSet());
        if (gates.allPassed() && !keys.stream().allMatch(gates.baseline()::accepts)) {
            var why = new Phrase.Joined(" ", List.copyOf(unasked.values()));
            gates.ask(Phrase.of("status.service.confirm", Names.of(turn), why), keys);
        }
        return gates;
    }

    /// Removes Ceph from `unasked` if its answer suffices. It does not while another member may
    /// still reboot, or if it covers only some pools.
    private void askCeph(Gates gates, MemberRun member, Map<HostService, Phrase> unasked) {
        var gate =
                new CephQuestion(member.name(), script -> hosts.run(run.request(), member, script))
                        .ask();
        if (gate.state() == Gate.State.UNKNOWN) {
            unasked.put(
                    HostService.CEPH,
                    new Phrase.Joined(" ", List.of(HostService.CEPH.text(), gate.text())));
        } else if (!gate.isPassed()
                || (HostService.usesOnlyDefaultCeph(gates.survey().image())
                        && TurnOrder.unproven(run.members()).isEmpty())) {
            gates.add(gate);
            unasked.remove(HostService.CEPH);
        }
    }
}
