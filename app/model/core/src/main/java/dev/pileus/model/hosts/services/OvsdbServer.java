package dev.pileus.model.hosts.services;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// What one server of a clustered OVN database says in `cluster/status`. Servers are named by the
/// first four digits of their ids.
///
/// @param leader empty if it knows none, or is not a member of the cluster
/// @param addresses of all servers
/// @param heard the servers that answer a leader in time, itself included; empty for a follower,
///   which hears from the leader only, and for a version that does not tell
record OvsdbServer(
        String cluster,
        String id,
        long term,
        Optional<String> leader,
        Map<String, String> addresses,
        Set<String> heard) {
    private static final Pattern SERVER =
            Pattern.compile(
                    "^ +(\\w{4}) \\(\\w+ at (\\S+)\\).*?(?:last msg (\\d{1,15}) ms ago)?$",
                    Pattern.MULTILINE);

    /// Returns empty if the output is no status of a server that has joined.
    static Optional<OvsdbServer> parse(String status) {
        var id = field(status, "Server ID: (\\w{4})");
        var leader =
                Optional.of(field(status, "Leader: (\\w{4})$"))
                        .filter(one -> !one.isEmpty() && status.contains("Status: cluster member"))
                        .map(one -> one.equals("self") ? id : one);
        long timer = Long.parseLong("0" + field(status, "Election timer: (\\d{1,15})"));
        // A connection in parentheses is being attempted.
        var connections = field(status, "Connections:(.*)").replaceAll("\\(.*?\\)", "");
        var addresses = new TreeMap<String, String>();
        var heard = new HashSet<>(Set.of(id));
        SERVER.matcher(status)
                .results()
                .forEach(one -> {
                    addresses.put(one.group(1), one.group(2));
                    if (one.group(3) != null
                            && Long.parseLong(one.group(3)) <= timer
                            && connections.contains(one.group(1))) {
                        heard.add(one.group(1));
                    }
                });
        boolean hears =
                leader.equals(Optional.of(id))
                        && (addresses.size() == 1 || status.contains("last msg"));
        return addresses.containsKey(id)
                ? Optional.of(
                        new OvsdbServer(
                                field(status, "Cluster ID: (\\w+)"),
                                id,
                                Long.parseLong("0" + field(status, "Term: (\\d{1,15})")),
                                leader,
                                addresses,
                                hears ? heard : Set.of()))
                : Optional.empty();
    }

    private static String field(String status, String line) {
        var found = Pattern.compile("^" + line, Pattern.MULTILINE).matcher(status);
        return found.find() ? found.group(1) : "";
    }
}
