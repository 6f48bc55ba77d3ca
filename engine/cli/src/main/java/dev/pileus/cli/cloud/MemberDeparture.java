package dev.pileus.cli.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.cli.base.CommandException;
import dev.pileus.client.ServerApi;
import java.util.ArrayList;
import java.util.List;

/// Checks whether a member can be removed from its cluster. The check precedes draining its Ceph
/// OSDs, which may take hours and cuts the member's instances off from their disks.
///
/// @param holdings the member's instances and local custom volumes
record MemberDeparture(String name, List<ClusterMember> members, List<String> holdings) {
    MemberDeparture {
        members = List.copyOf(members);
        holdings = List.copyOf(holdings);
    }

    static MemberDeparture read(ServerApi server, String name) {
        var holdings = new ArrayList<String>();
        for (var instance : server.instances().list()) {
            if (instance.location().equals(name)) {
                holdings.add("instance " + qualified(instance.project(), instance.name()));
            }
        }
        for (var pool : server.storagePools().list()) {
            if (!pool.isShared()) {
                server.volumes().listAll(pool.name()).stream()
                        .filter(volume -> volume.location().equals(name))
                        .map(volume -> qualified(volume.project(), volume.name()))
                        .forEach(volume -> holdings.add("volume " + volume + " in " + pool.name()));
            }
        }
        return new MemberDeparture(name, server.members().list(), holdings);
    }

    private static String qualified(String project, String name) {
        return project.isEmpty() || project.equals("default") ? name : project + "/" + name;
    }

    /// Throws [CommandException] if the cluster would refuse to remove the member.
    ///
    /// @param force whether the member is lost for good, with all that it holds
    void require(boolean force) {
        var member =
                members.stream()
                        .filter(one -> one.serverName().equals(name))
                        .findFirst()
                        .orElseThrow(
                                () -> new CommandException("the cluster has no member " + name));
        if (members.size() == 1) {
            throw new CommandException(name + " is the only member of the cluster");
        }
        boolean offline = member.condition() == MemberStatus.OFFLINE;
        if (offline && !force) {
            throw new CommandException(
                    name + " is offline. Start it, or use --force if it is lost for good");
        }
        if (force && member.condition() == MemberStatus.ONLINE) {
            throw new CommandException(name + " is online; --force is for a member that is lost");
        }
        if (!force && !holdings.isEmpty()) {
            throw new CommandException(
                    "%s still has: %s. Move or delete them first"
                            .formatted(name, String.join(", ", holdings)));
        }
    }
}
