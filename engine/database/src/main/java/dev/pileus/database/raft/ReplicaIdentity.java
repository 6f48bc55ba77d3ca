package dev.pileus.database.raft;

import dev.pileus.base.DurableFiles;
import dev.pileus.database.DatabaseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/// The content of the human-readable `identity` file in a member's database folder.
///
/// @param roles the group's membership as last seen; only a hint, as Ratis' files are authoritative
/// @param origin present if this member formed the group in a recovery from quorum loss
record ReplicaIdentity(
        long member,
        UUID group,
        boolean replica,
        Map<Long, RaftRole> roles,
        Optional<DatabaseOrigin> origin) {
    private static final String FILE = "identity";
    private static final String FORMAT = "1";

    ReplicaIdentity {
        roles = Map.copyOf(roles);
    }

    ReplicaIdentity(long member, UUID group, boolean replica, Map<Long, RaftRole> roles) {
        this(member, group, replica, roles, Optional.empty());
    }

    ReplicaIdentity with(Map<Long, RaftRole> newRoles) {
        return new ReplicaIdentity(member, group, replica, newRoles, origin);
    }

    ReplicaIdentity withReplica(boolean has) {
        return new ReplicaIdentity(member, group, has, has ? roles : Map.of(), origin);
    }

    boolean isOnlyVoter() {
        return roles.entrySet().stream()
                .filter(entry -> entry.getValue() == RaftRole.VOTER)
                .map(Map.Entry::getKey)
                .toList()
                .equals(List.of(member));
    }

    /// Reads the `identity` file in a database folder; empty if there is none.
    ///
    /// @throws DatabaseException if the file is damaged or newer than this program
    static Optional<ReplicaIdentity> read(Path folder) {
        var file = folder.resolve(FILE);
        try {
            return Optional.of(parse(file, Files.readAllLines(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new DatabaseException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    void write(Path folder) {
        var lines = new ArrayList<String>();
        lines.add("format " + FORMAT);
        lines.add("member " + member);
        lines.add("group " + group);
        lines.add("replica " + replica);
        origin.ifPresent(before -> lines.add("origin " + before.text()));
        new TreeMap<>(roles).forEach((id, role) -> lines.add("role " + id + " " + role));
        var file = folder.resolve(FILE);
        var fresh = folder.resolve(FILE + ".new");
        try {
            Files.write(fresh, lines);
            DurableFiles.replace(fresh, file);
        } catch (IOException e) {
            throw new DatabaseException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private static ReplicaIdentity parse(Path file, List<String> lines) {
        try {
            var values =
                    lines.stream()
                            .filter(line -> !line.startsWith("role "))
                            .map(line -> line.split(" ", 2))
                            .collect(Collectors.toMap(words -> words[0], words -> words[1]));
            if (!FORMAT.equals(values.get("format"))) {
                throw new DatabaseException(
                        "%s has format %s, this program knows format %s: it is left as it is"
                                .formatted(file, values.get("format"), FORMAT));
            }
            return new ReplicaIdentity(
                    Long.parseLong(required(values, "member")),
                    UUID.fromString(required(values, "group")),
                    Boolean.parseBoolean(required(values, "replica")),
                    roles(lines),
                    Optional.ofNullable(values.get("origin")).map(DatabaseOrigin::parse));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | IllegalStateException e) {
            throw new DatabaseException(file + " is damaged and is left as it is", e);
        }
    }

    private static Map<Long, RaftRole> roles(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("role "))
                .map(line -> line.split(" ", 3))
                .collect(
                        Collectors.toMap(
                                words -> Long.parseLong(words[1]),
                                words -> RaftRole.valueOf(words[2])));
    }

    private static String required(Map<String, String> values, String key) {
        var value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("no " + key);
        }
        return value;
    }
}
