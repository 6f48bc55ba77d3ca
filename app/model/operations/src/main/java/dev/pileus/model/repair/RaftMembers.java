package dev.pileus.model.repair;

import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.client.HostAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The Raft configuration of the database, as stored on one member's disk.
///
/// @param newest the latest log entry or segment ID on that member, as the server prints it; empty
///   if not reported
/// @param list the member list as the server's original YAML
public record RaftMembers(List<Holder> holders, String newest, String list) {
    /// The value before any member's configuration was read.
    public static final RaftMembers UNKNOWN = new RaftMembers(List.of(), "", "");

    private static final Pattern NEWEST =
            Pattern.compile("(?m)^# Latest (?:\\w+ segment ID|log entry): (.+)$");

    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private static final Pattern BEGIN = Pattern.compile("(?m)^members:");

    /// Orders members' database copies by their newest Raft log entry, oldest first; a copy that
    /// reports none sorts first.
    public static final Comparator<RaftMembers> BY_NEWEST =
            Comparator.comparing(RaftMembers::position, Arrays::compare);

    public RaftMembers {
        holders = List.copyOf(holders);
    }

    /// One node of the Raft configuration.
    ///
    /// @param address `host:port`
    /// @param role `voter`, `stand-by` or `spare`
    public record Holder(String name, String address, String role) {
        /// Returns the name or, for a node that has none, the address.
        public String label() {
            return name.isEmpty() ? address : name;
        }

        /// Returns whether the node has this address, in any spelling.
        public boolean isAt(String other) {
            return HostAddress.tryParse(other)
                    .filter(parsed -> HostAddress.tryParse(address).equals(Optional.of(parsed)))
                    .isPresent();
        }
    }

    /// Parses the output of the command `AdminCommands#show()`.
    ///
    /// @throws IllegalArgumentException if the text contains no valid member list
    public static RaftMembers parse(String text) {
        // Skips the lines that ssh and the server may print before the member list.
        var begin = BEGIN.matcher(text);
        var list = begin.find() ? text.substring(begin.start()) : text;
        try {
            var members = YamlReader.read(list).get("members");
            if (!members.isList()) {
                throw new IllegalArgumentException(text);
            }
            var newest = NEWEST.matcher(text);
            return new RaftMembers(
                    members.items().stream().map(RaftMembers::holder).toList(),
                    newest.find() ? newest.group(1).strip() : "",
                    list);
        } catch (YamlException notYaml) {
            throw new IllegalArgumentException(text, notYaml);
        }
    }

    private static Holder holder(YamlNode row) {
        return new Holder(
                row.get("name").text(), row.get("address").text(), row.get("role").text());
    }

    /// Returns whether the server has reported the position of the member's newest Raft log entry:
    /// a segment ID, or a term and an index.
    public boolean hasNewest() {
        return position().length > 0;
    }

    /// Returns the position of the newest Raft log entry: the segment ID, or the term and the
    /// index.
    private long[] position() {
        return NUMBER.matcher(newest)
                .results()
                .mapToLong(found -> Long.parseLong(found.group()))
                .toArray();
    }

    /// Returns the YAML member list with the addresses replaced, for `AdminCommands#edit(String)`;
    /// the original text if no address differs.
    ///
    /// @param addresses `host:port` by [Holder#label()]
    public String moved(Map<String, String> addresses) {
        if (holders.stream()
                .allMatch(one ->
                        one.address().equals(addresses.getOrDefault(one.label(), one.address())))) {
            return list;
        }
        return with("address", one -> addresses.getOrDefault(one.label(), one.address()));
    }

    /// Returns the YAML member list with the roles that another copy gives to the same members.
    public String withRolesOf(RaftMembers other) {
        return with(
                "role",
                one ->
                        other.holders.stream()
                                .filter(same -> same.label().equals(one.label()))
                                .findFirst()
                                .orElse(one)
                                .role());
    }

    private String with(String field, Function<Holder, String> value) {
        var members = new ArrayList<Map<String, Object>>();
        for (var row : YamlReader.read(list).get("members").items()) {
            var member = new LinkedHashMap<String, Object>(row.entries());
            member.put(field, value.apply(holder(row)));
            members.add(member);
        }
        return YamlWriter.write(Map.of("members", members));
    }

    /// Returns the Raft nodes that are not cluster members.
    ///
    /// @param known the names of the cluster members; if empty, they were not read yet and the
    ///   result is empty
    public List<Holder> leftovers(List<String> known) {
        return known.isEmpty()
                ? List.of()
                : holders.stream().filter(holder -> !known.contains(holder.name())).toList();
    }
}
