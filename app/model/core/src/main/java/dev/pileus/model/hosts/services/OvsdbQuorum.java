package dev.pileus.model.hosts.services;

import dev.pileus.model.hosts.services.ServiceAnswer.Fault;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import dev.pileus.model.text.Phrase;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides whether one of OVN's two databases works without a member.
///
/// @param replies to `cluster/status`, by member, from the hosts that have the database's socket
/// @param complete whether every member's host was reached
record OvsdbQuorum(String database, Map<String, ScriptReply> replies, boolean complete) {
    ServiceAnswer without(String member) {
        var servers = new HashMap<String, OvsdbServer>();
        replies.forEach((host, reply) ->
                OvsdbServer.parse(reply.output()).ifPresent(server -> servers.put(host, server)));
        if (servers.isEmpty()) {
            return standalone(member);
        }
        if (servers.values().stream().map(OvsdbServer::cluster).distinct().count() > 1) {
            return ServiceAnswer.of(State.UNKNOWN, "services.ovn.several", database);
        }
        var best =
                Collections.max(
                        servers.values(),
                        Comparator.comparing((OvsdbServer one) -> !one.heard().isEmpty())
                                .thenComparingLong(OvsdbServer::term));
        var live = new HashSet<>(best.heard());
        if (live.isEmpty()) {
            servers.values()
                    .forEach(one ->
                            one.leader()
                                    .ifPresent(leader -> live.addAll(List.of(one.id(), leader))));
        }
        var located = servers.values().stream().map(OvsdbServer::id).toList();
        boolean certain =
                !best.heard().isEmpty()
                        || live.isEmpty()
                        || (complete && located.containsAll(live));
        var own = servers.get(member);
        // A server that was found on no host may run on this one, such as in an instance.
        boolean counts = own == null ? !located.containsAll(live) : live.contains(own.id());
        int left = live.size() - (counts ? 1 : 0);
        int total = best.addresses().size();
        var faults = certain ? faults(best, live) : List.<Fault>of();
        if (2 * left > total) {
            return ServiceAnswer.of(State.YES, "services.ovn.stays", left, total).with(faults);
        }
        if (!certain || (own == null && counts)) {
            return ServiceAnswer.of(State.UNKNOWN, "services.ovn.unseen", database).with(faults);
        }
        return ServiceAnswer.of(
                        faults.isEmpty() ? State.INTERRUPTS : State.NO,
                        "services.ovn.lost",
                        database,
                        member,
                        left,
                        total,
                        new Phrase.Joined(" ", faults.stream().map(Fault::text).toList()))
                .with(faults);
    }

    private List<Fault> faults(OvsdbServer view, Set<String> live) {
        if (2 * live.size() <= view.addresses().size()) {
            return List.of(
                    new Fault(database, true, true, Phrase.of("services.ovn.noQuorum", database)));
        }
        return view.addresses().entrySet().stream()
                .filter(one -> !live.contains(one.getKey()))
                .map(Map.Entry::getValue)
                .map(address ->
                        new Fault(
                                database + "@" + address,
                                false,
                                true,
                                Phrase.of("services.ovn.serverDown", database, address)))
                .toList();
    }

    /// Answers for a database that is not clustered, whose server does not know the command.
    private ServiceAnswer standalone(String member) {
        var holders =
                replies.entrySet().stream()
                        .filter(one -> one.getValue().output().contains("not a valid command"))
                        .map(Map.Entry::getKey)
                        .toList();
        if (holders.contains(member)) {
            return ServiceAnswer.of(State.INTERRUPTS, "services.ovn.only", database, member);
        }
        if (replies.containsKey(member)) {
            return ServiceAnswer.of(
                    State.UNKNOWN,
                    "services.failed.ovnDatabases",
                    ScriptReply.in(replies, member).failure());
        }
        return holders.isEmpty()
                ? ServiceAnswer.of(State.UNKNOWN, "services.ovn.notFound", database)
                : ServiceAnswer.of(State.YES, "services.ovn.on", HostServices.names(holders));
    }
}
