package dev.pileus.server.peers;

import dev.pileus.database.raft.RaftSettings.PeerBook;
import dev.pileus.domain.members.Heartbeats.Heartbeat;
import dev.pileus.domain.members.Member;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Caches the members' addresses in memory, since they are needed to reach the database itself. May
/// be stale. Thread-safe.
public final class MemberAddresses implements PeerBook {
    private volatile Map<Long, Heartbeat.Holder> holders;
    private volatile Map<Long, String> addresses = Map.of();
    private volatile Map<Long, String> edited;

    /// Creates the address cache from this member's local state.
    ///
    /// @param holders the voters and stand-bys saved by the previous run
    /// @param edited addresses that override all others until the members' table agrees
    MemberAddresses(List<Heartbeat.Holder> holders, Map<Long, String> edited) {
        this.holders = byId(holders);
        this.edited = Map.copyOf(edited);
    }

    /// Discards all addresses and sets the database members, after a join or leave.
    public void renew(List<Heartbeat.Holder> now) {
        addresses = Map.of();
        edited = Map.of();
        holders = byId(now);
    }

    /// Replaces the voters and stand-bys, as reported by the leader or the local database.
    void holders(List<Heartbeat.Holder> now) {
        holders = byId(now);
    }

    /// Replaces the cached addresses with those from the cluster's database. Drops an
    /// administrator's local override of an address if the database has the same address or the
    /// member is gone.
    ///
    /// @return the ids of the members whose override was dropped
    Set<Long> members(List<Member> now) {
        addresses = now.stream().collect(Collectors.toMap(Member::id, Member::address));
        var open = new HashMap<>(edited);
        open.entrySet().removeIf(entry -> isSettled(entry.getKey(), entry.getValue()));
        var settled = new HashSet<>(edited.keySet());
        settled.removeAll(open.keySet());
        edited = Map.copyOf(open);
        return settled;
    }

    private boolean isSettled(long member, String address) {
        return addresses.getOrDefault(member, address).equals(address);
    }

    /// Returns the last known voters and stand-bys.
    public List<Heartbeat.Holder> holders() {
        return List.copyOf(holders.values());
    }

    @Override
    public Set<Long> members() {
        var members = new HashSet<>(addresses.keySet());
        members.addAll(holders.keySet());
        return members;
    }

    @Override
    public Set<Long> databaseMembers() {
        return holders.keySet();
    }

    /// Returns the member's `host:port`, preferring an address that an administrator has edited
    /// locally; empty if unknown.
    public Optional<String> address(long member) {
        return Optional.ofNullable(edited.get(member))
                .or(() -> Optional.ofNullable(addresses.get(member)))
                .or(() -> Optional.ofNullable(holders.get(member)).map(Heartbeat.Holder::address));
    }

    private static Map<Long, Heartbeat.Holder> byId(List<Heartbeat.Holder> list) {
        return list.stream().collect(Collectors.toMap(Heartbeat.Holder::id, holder -> holder));
    }
}
