package dev.pileus.cli.cluster;

import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.cli.base.CommandException;
import dev.pileus.database.raft.RaftRole;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The cluster members and their database roles, as `show` writes and `edit` reads them.
record MemberList(List<Entry> members) {
    MemberList {
        members = List.copyOf(members);
    }

    /// A cluster member with its ID, name, address and Raft role.
    ///
    /// @param address `host:port`
    record Entry(long id, String name, String address, RaftRole role) {}

    Optional<Entry> find(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst();
    }

    List<Entry> with(RaftRole role) {
        return members.stream().filter(member -> member.role() == role).toList();
    }

    String yaml() {
        return YamlWriter.write(Map.of("members", members.stream().map(MemberList::row).toList()));
    }

    /// Reads a list from a stream, which it leaves open.
    ///
    /// @throws CommandException if the input is not a valid YAML member list
    static MemberList parse(InputStream input) {
        try {
            var document = YamlReader.read(input);
            if (document.isMap() && document.get("members").isList()) {
                return new MemberList(
                        document.get("members").items().stream().map(MemberList::entry).toList());
            }
        } catch (YamlException | IOException e) {
            throw new CommandException("This is no list of members: " + e.getMessage(), e);
        }
        throw new CommandException("This is no list of members: it begins with \"members:\"");
    }

    static MemberList parse(String text) {
        return parse(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static Map<String, Object> row(Entry member) {
        var row = new LinkedHashMap<String, Object>();
        row.put("id", member.id());
        row.put("name", member.name());
        row.put("address", member.address());
        row.put("role", word(member.role()));
        return row;
    }

    private static Entry entry(YamlNode row) {
        if (row.get("id").isNull()) {
            throw new CommandException("A member without an id: " + row.get("name").text());
        }
        return new Entry(
                row.get("id").number(),
                text(row, "name"),
                text(row, "address"),
                role(text(row, "role")));
    }

    private static String text(YamlNode row, String key) {
        if (row.get(key).isNull()) {
            throw new CommandException("Member %s has no %s".formatted(row.get("id").text(), key));
        }
        return row.get(key).text();
    }

    static String word(RaftRole role) {
        return switch (role) {
            case VOTER -> "voter";
            case STANDBY -> "stand-by";
            case SPARE -> "spare";
        };
    }

    private static RaftRole role(String word) {
        return switch (word) {
            case "voter" -> RaftRole.VOTER;
            case "stand-by" -> RaftRole.STANDBY;
            case "spare" -> RaftRole.SPARE;
            default ->
                    throw new CommandException(
                            "\"%s\" is no role: voter, stand-by, spare".formatted(word));
        };
    }
}
