package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberRole;
import dev.pileus.api.MemberUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.Revision;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.groups.GroupMembership;
import dev.pileus.domain.options.Options;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Lists, updates and renames cluster members (contract 9). Invalid requests fail with
/// [ApiException]. Safe for use by many threads.
public final class MembersService {
    /// Roles derived from the database's membership; an update may repeat them, without effect.
    private static final Set<String> COMPUTED =
            Set.of(MemberRole.LEADER, MemberRole.VOTER, MemberRole.STANDBY);

    private final Database database;
    private final Supplier<DatabaseRoles> databaseRoles;
    private final Liveness liveness;
    private final ClusterSettings settings;
    private final List<MemberHooks> hooks;
    private final EventHub events;

    public MembersService(
            Database database,
            Supplier<DatabaseRoles> databaseRoles,
            Liveness liveness,
            ClusterSettings settings,
            List<MemberHooks> hooks,
            EventHub events) {
        this.database = database;
        this.events = events;
        this.hooks = List.copyOf(hooks);
        this.databaseRoles = databaseRoles;
        this.liveness = liveness;
        this.settings = settings;
    }

    /// Returns the members in join order.
    ///
    /// @throws ApiException 400 if the server is not clustered
    public List<ClusterMember> list() {
        var upgrade = database.read(reader -> UpgradeProgress.read(clustered(reader)));
        return accepted(upgrade).stream().map(view(upgrade)::shown).toList();
    }

    /// Returns the member with its current status.
    ///
    /// @throws ApiException 400 if the server is not clustered, 404 if there is no such member
    public ClusterMember get(String name) {
        var upgrade = database.read(reader -> UpgradeProgress.read(clustered(reader)));
        return view(upgrade).shown(MembersReader.known(accepted(upgrade), name));
    }

    /// Returns the stored members in join order; a standalone server has one.
    public List<Member> members() {
        return database.read(MembersRepository::accepted);
    }

    /// Returns the stored member.
    ///
    /// @throws ApiException 404 if there is no such member
    public Member member(String name) {
        return MembersReader.known(members(), name);
    }

    public boolean isOnline(Member member) {
        return liveness.isOnline(member.id(), settings.offlineThreshold());
    }

    /// Returns whether the member is online and does not wait for an upgrade.
    public boolean isServing(Member member) {
        return isOnline(member) && !member.version().isAheadOfThisProgram();
    }

    /// Records a direct response from the member, which marks it online.
    public void heard(long member) {
        liveness.heard(member);
    }

    /// Replaces (`PUT`) or patches a member's writable fields.
    ///
    /// @param change computes the new fields; may throw to reject the update (ETag), and is called
    ///   again after a concurrent write
    /// @throws ApiException 400 if a value is invalid, 404 if there is no such member
    public void update(String name, Function<ClusterMember, MemberUpdate> change) {
        // Reads the database roles and the offline threshold before the transaction, which must not
        // block.
        var roles = databaseRoles.get();
        var threshold = settings.offlineThreshold();
        database.change(reader -> {
            var revision = Revision.of(reader, "nodes", "name", name);
            var upgrade = UpgradeProgress.read(clustered(reader));
            var member = MembersReader.known(accepted(upgrade), name);
            var current = new MemberView(upgrade, roles, liveness, threshold).shown(member);
            var wanted = change.apply(current);
            return revision.map(Revision::next)
                    .orElse(Batch.empty())
                    .and(batch(reader, member, current, wanted));
        });
        events.publish(LifecycleEvent.of("cluster-member-updated", url(name)));
    }

    /// Renames a member.
    ///
    /// @throws ApiException 400 if the new name is invalid or the member is part of Ceph, 404 if
    ///   there is no such member, 409 if the new name is taken
    public void rename(String name, String newName) {
        MemberNames.check(newName);
        database.change(reader -> {
            var members = MembersRepository.all(clustered(reader));
            var member = MembersReader.known(members, name);
            if (name.equals(newName)) {
                return Batch.empty();
            }
            if (member.hasManagedCeph()) {
                throw new ApiException(
                        400,
                        "Member \"%s\" cannot be renamed: its Ceph daemons are found by its name"
                                .formatted(name));
            }
            if (members.stream().anyMatch(other -> other.name().equals(newName))) {
                throw new ApiException(409, "Conflict");
            }
            var batch = Batch.builder().add(MembersRepository.rename(member, newName));
            hooks.forEach(owner -> batch.add(owner.renamed(reader, member, newName)));
            return batch.build();
        });
        events.publish(
                LifecycleEvent.of("cluster-member-renamed", url(newName)).with("old_name", name));
    }

    /// Stores a member's version and architecture if they changed. Called at its startup.
    public void announce(long id, MemberVersion version, Architecture architecture) {
        database.change(reader -> {
            var member = MembersReader.known(reader, id);
            var same = member.version().equals(version) && member.architecture() == architecture;
            return same ? Batch.empty() : MembersRepository.announce(member, version, architecture);
        });
    }

    /// Stores a member's address if it changed, as after `cluster edit`. Called at its startup;
    /// does nothing on a standalone server.
    ///
    /// @param address its own `cluster.https_address`
    public void announceAddress(long id, String address) {
        database.change(reader -> {
            var member = MembersReader.known(reader, id);
            return address.isEmpty()
                            || !MembersRepository.isClustered(reader)
                            || member.address().equals(address)
                    ? Batch.empty()
                    : MembersRepository.move(member, address);
        });
    }

    private static Batch batch(
            Reader reader, Member member, ClusterMember current, MemberUpdate wanted) {
        checkRoles(current.roles(), wanted.roles());
        if (wanted.failureDomain().isEmpty()) {
            throw new ApiException(
                    400, "Update failure domain: Failure domain name can't be empty");
        }
        var groups = GroupMembership.assign(reader, member.id(), member.groups(), wanted.groups());
        var config = MemberConfig.checked(wanted.config());
        return Batch.builder()
                .add(
                        MembersRepository.describe(
                                member, wanted.description(), wanted.failureDomain()))
                .add(MembersRepository.assignRoles(member.id(), wanted.roles()))
                .add(MembersRepository.configure(member.id(), config))
                .add(groups)
                .build();
    }

    private static String url(String member) {
        return Urls.of("cluster", "members", member);
    }

    private static void checkRoles(List<String> current, List<String> wanted) {
        var votes = current.contains(MemberRole.VOTER);
        if (votes != wanted.contains(MemberRole.VOTER)) {
            throw new ApiException(
                    400,
                    "The \"database\" role cannot be %s at this time"
                            .formatted(votes ? "dropped" : "added"));
        }
        for (var role : wanted) {
            if (!COMPUTED.contains(role) && !MembersRepository.ROLES.containsValue(role)) {
                throw new ApiException(400, "Update roles: Invalid cluster role \"" + role + "\"");
            }
        }
    }

    private MemberView view(UpgradeProgress upgrade) {
        return new MemberView(upgrade, databaseRoles.get(), liveness, settings.offlineThreshold());
    }

    private static List<Member> accepted(UpgradeProgress upgrade) {
        return upgrade.members().stream()
                .filter(member -> member.phase() != MemberPhase.PENDING)
                .toList();
    }

    private static Reader clustered(Reader reader) {
        if (!MembersRepository.isClustered(reader)) {
            throw new ApiException(400, "Server is not clustered");
        }
        return reader;
    }

    /// Validates member configuration (contract 9.4).
    private static final class MemberConfig {
        private static final Set<String> PLACEMENT = Set.of("all", "group", "manual");
        private static final String USER = "user.";

        private MemberConfig() {}

        /// Returns the entries with non-empty values; 400 if a key or value is invalid.
        static Map<String, String> checked(Map<String, String> wanted) {
            var present = Options.present(wanted);
            present.forEach(MemberConfig::check);
            return present;
        }

        private static void check(String key, String value) {
            if (key.equals(ClusterMember.SCHEDULER)) {
                if (!PLACEMENT.contains(value)) {
                    throw refused(key, " value");
                }
            } else if (!key.startsWith(USER) || key.length() == USER.length()) {
                throw refused(key, "");
            }
        }

        private static ApiException refused(String key, String what) {
            return new ApiException(
                    400, "Invalid cluster configuration key \"" + key + "\"" + what);
        }
    }
}
