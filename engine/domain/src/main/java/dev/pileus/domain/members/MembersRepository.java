package dev.pileus.domain.members;

import dev.pileus.api.MemberRole;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.database.Statement;
import dev.pileus.domain.groups.GroupMembership;
import dev.pileus.domain.tables.ConfigTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Reads and writes the cluster members in the table `nodes` and its related tables.
final class MembersRepository {
    private static final ConfigTable CONFIG = new ConfigTable("nodes_config", "node_id");

    /// The member roles that administrators can assign, by their number in `nodes_roles`.
    static final Map<Long, String> ROLES =
            Map.of(1L, MemberRole.EVENT_HUB, 2L, MemberRole.OVN_CHASSIS);

    private static final String MEMBERS =
            """
            SELECT n.id, n.name, n.description, n.address, n.schema, n.api_extensions, n.heartbeat,
                   n.state, n.arch, d.name AS domain
            FROM nodes n LEFT JOIN nodes_failure_domains d ON d.id = n.failure_domain_id
            ORDER BY n.id\
            """;

    private MembersRepository() {}

    /// Returns all members ordered by id, including those still joining.
    static List<Member> all(Reader reader) {
        var roles = roles(reader);
        var configs = CONFIG.all(reader);
        var groups = GroupMembership.byMember(reader);
        return reader.select(MEMBERS).list(row -> member(row, roles, configs, groups));
    }

    private static Member member(
            Row row,
            Map<Long, List<String>> roles,
            Map<Long, Map<String, String>> configs,
            Map<String, List<String>> groups) {
        var id = row.number("id");
        return new Member(
                id,
                row.text("name"),
                row.text("description"),
                row.text("address"),
                new MemberVersion(
                        Math.toIntExact(row.number("schema")),
                        Math.toIntExact(row.number("api_extensions"))),
                Instant.parse(row.text("heartbeat")),
                MemberPhase.of(row.number("state")),
                Architecture.of(row.number("arch")),
                row.optionalText("domain").orElse(Member.DEFAULT_DOMAIN),
                roles.getOrDefault(id, List.of()),
                configs.getOrDefault(id, Map.of()),
                groups.getOrDefault(row.text("name"), List.of()));
    }

    /// Returns the members ordered by id, excluding those still joining.
    static List<Member> accepted(Reader reader) {
        return all(reader).stream()
                .filter(member -> member.phase() != MemberPhase.PENDING)
                .toList();
    }

    static Optional<Member> find(Reader reader, String name) {
        return accepted(reader).stream().filter(member -> member.name().equals(name)).findFirst();
    }

    static boolean isClustered(Reader reader) {
        return reader.select("SELECT id FROM nodes WHERE name = ?", Member.STANDALONE).isEmpty();
    }

    /// Sets description and failure domain; the batch fails if the member was renamed or removed.
    static Batch describe(Member member, String description, String domain) {
        var batch = Batch.builder();
        var named = !domain.equals(Member.DEFAULT_DOMAIN);
        if (named) {
            batch.run("INSERT OR IGNORE INTO nodes_failure_domains (name) VALUES (?)", domain);
        }
        return batch.one(
                        """
                        UPDATE nodes SET description = ?,
                            failure_domain_id = (SELECT id FROM nodes_failure_domains WHERE name = ?)
                        WHERE id = ? AND name = ?\
                        """,
                        description,
                        named ? domain : null,
                        member.id(),
                        member.name())
                .run(
                        """
                        DELETE FROM nodes_failure_domains WHERE id NOT IN
                        (SELECT failure_domain_id FROM nodes WHERE failure_domain_id IS NOT NULL)\
                        """)
                .build();
    }

    static Batch assignRoles(long member, List<String> roles) {
        var batch = Batch.builder().run("DELETE FROM nodes_roles WHERE node_id = ?", member);
        new TreeMap<>(ROLES)
                .forEach((number, role) -> {
                    if (roles.contains(role)) {
                        batch.run(
                                "INSERT INTO nodes_roles (node_id, role) VALUES (?, ?)",
                                member,
                                number);
                    }
                });
        return batch.build();
    }

    static Batch configure(long member, Map<String, String> config) {
        return CONFIG.replace(member, config);
    }

    static Batch rename(Member member, String name) {
        return Batch.one(
                "UPDATE nodes SET name = ? WHERE id = ? AND name = ?",
                name,
                member.id(),
                member.name());
    }

    static Batch phase(Member member, MemberPhase next) {
        return Batch.one(
                "UPDATE nodes SET state = ? WHERE id = ? AND state = ?",
                next.number(),
                member.id(),
                member.phase().number());
    }

    /// Marks a member as being removed: sets it to EVACUATED and saves its previous state.
    static Batch closeForRemoval(Member member) {
        return Batch.one(
                """
                UPDATE nodes SET state = ?, state_before_removal = state
                WHERE id = ? AND state = ? AND state_before_removal IS NULL\
                """,
                MemberPhase.EVACUATED.number(),
                member.id(),
                member.phase().number());
    }

    /// Clears a member's removal mark and restores its previous state, unless the leave request may
    /// have been sent: the member may then have left, regardless of its response.
    static Batch reopen(long member) {
        return Batch.run(
                """
                UPDATE nodes SET state = state_before_removal, state_before_removal = NULL
                WHERE id = ? AND state_before_removal IS NOT NULL AND told_to_leave = 0\
                """,
                member);
    }

    static Batch toldToLeave(long member) {
        return Batch.one(
                """
                UPDATE nodes SET told_to_leave = 1
                WHERE id = ? AND state_before_removal IS NOT NULL\
                """,
                member);
    }

    /// Returns the ids of the members being removed, each with its `told_to_leave` flag.
    static Map<Long, Boolean> closedForRemoval(Reader reader) {
        if (!knowsRemovals(reader)) {
            return Map.of();
        }
        var closed = new TreeMap<Long, Boolean>();
        reader.select("SELECT id, told_to_leave FROM nodes WHERE state_before_removal IS NOT NULL")
                .forEach(row -> closed.put(row.number("id"), row.flag("told_to_leave")));
        return closed;
    }

    /// Returns whether the schema has the removal columns. During a rolling upgrade it is still
    /// that of the previous version, which lacks them.
    static boolean knowsRemovals(Reader reader) {
        return !reader.select(
                        "SELECT 1 FROM pragma_table_info('nodes') WHERE name = 'told_to_leave'")
                .isEmpty();
    }

    /// Returns a guard that makes its batch fail if the member is being removed.
    static Batch notBeingRemoved(long member) {
        return Batch.one(
                """
                UPDATE nodes SET name = name
                WHERE id = ? AND state_before_removal IS NULL\
                """,
                member);
    }

    static Batch announce(Member member, MemberVersion version, Architecture architecture) {
        return Batch.one(
                "UPDATE nodes SET schema = ?, api_extensions = ?, arch = ? WHERE id = ?",
                version.schema(),
                version.apiExtensions(),
                architecture.number(),
                member.id());
    }

    /// Gives the only member of a standalone server its cluster name and address.
    static Batch bootstrap(long member, String name, String address) {
        return Batch.one(
                "UPDATE nodes SET name = ?, address = ? WHERE id = ? AND name = ?",
                name,
                address,
                member,
                Member.STANDALONE);
    }

    /// Returns the next member id, which no member has ever had.
    static long nextId(Reader reader) {
        return reader.select("SELECT seq FROM sqlite_sequence WHERE name = 'nodes'")
                        .only()
                        .number("seq")
                + 1;
    }

    static Batch reserve(Member member) {
        return Batch.of(
                Statement.of(
                        """
                        INSERT INTO nodes (id, name, address, schema, api_extensions, heartbeat, state, arch)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?)\
                        """,
                        member.id(),
                        member.name(),
                        member.address(),
                        member.version().schema(),
                        member.version().apiExtensions(),
                        member.heartbeat().toString(),
                        MemberPhase.PENDING.number(),
                        member.architecture().number()));
    }

    static Batch accept(Member member, Instant at) {
        return Batch.builder()
                .add(phase(member, MemberPhase.CREATED))
                .add(heard(member.id(), at))
                .add(GroupMembership.welcome(member.id()))
                .build();
    }

    static Batch move(Member member, String address) {
        return Batch.one(
                "UPDATE nodes SET address = ? WHERE id = ? AND address = ?",
                address,
                member.id(),
                member.address());
    }

    static Batch heard(long member, Instant at) {
        return Batch.run("UPDATE nodes SET heartbeat = ? WHERE id = ?", at.toString(), member);
    }

    /// Deletes the member; dependent rows are deleted by cascade.
    static Batch delete(Member member) {
        return Batch.one("DELETE FROM nodes WHERE id = ? AND name = ?", member.id(), member.name());
    }

    private static Map<Long, List<String>> roles(Reader reader) {
        var roles = new HashMap<Long, List<String>>();
        reader.select("SELECT node_id, role FROM nodes_roles ORDER BY node_id, role").stream()
                .forEach(row -> {
                    var role = ROLES.get(row.number("role"));
                    if (role != null) {
                        roles.computeIfAbsent(row.number("node_id"), id -> new ArrayList<>())
                                .add(role);
                    }
                });
        return roles;
    }
}
