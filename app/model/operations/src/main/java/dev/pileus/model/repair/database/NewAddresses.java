package dev.pileus.model.repair.database;

import dev.pileus.client.HostAddress;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The addresses that a user has typed for the nodes of a Raft configuration.
///
/// @param typed the text by [RaftMembers.Holder#label()]; a node without an entry keeps its address
public record NewAddresses(RaftMembers raft, Map<String, String> typed) {
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.+]|[^:]+):\\d+");

    public NewAddresses {
        typed = Map.copyOf(typed);
    }

    /// Returns why the addresses cannot be used; empty if all are valid and distinct, and at least
    /// one has changed.
    public Optional<Phrase> problem() {
        var seen = new HashSet<HostAddress>();
        for (var holder : raft.holders()) {
            var text = typed.getOrDefault(holder.label(), holder.address()).strip();
            var address = HostAddress.tryParse(text).filter(_ -> WITH_PORT.matcher(text).matches());
            if (address.isEmpty() && typed.containsKey(holder.label())) {
                return Optional.of(Phrase.of("repair.move.invalid", holder.label()));
            }
            if (address.isPresent() && !seen.add(address.get())) {
                return Optional.of(Phrase.of("repair.move.twice", text));
            }
        }
        return members().equals(raft.list())
                ? Optional.of(Phrase.of("repair.move.unchanged"))
                : Optional.empty();
    }

    /// Returns the typed addresses in the order of the nodes. An unchanged one keeps the server's
    /// spelling.
    Map<String, String> addresses() {
        var addresses = new LinkedHashMap<String, String>();
        for (var holder : raft.holders()) {
            Optional.ofNullable(typed.get(holder.label()))
                    .flatMap(HostAddress::tryParse)
                    .map(HostAddress::toString)
                    .map(address -> holder.isAt(address) ? holder.address() : address)
                    .ifPresent(address -> addresses.put(holder.label(), address));
        }
        return addresses;
    }

    /// Returns the Raft member list with the new addresses, as YAML for the server's admin tool.
    String members() {
        return raft.moved(addresses());
    }
}
