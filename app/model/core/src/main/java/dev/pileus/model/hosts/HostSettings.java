package dev.pileus.model.hosts;

import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/// What this console has saved about the hosts of one cluster. It is never read from the cluster,
/// since the gate command runs as root.
///
/// @param stateDirectory the daemon's, by which a host is identified
/// @param elsewhere the services that run on other hosts than the members'
/// @param gate a command that exits with 0 if its host may go down; blank for none
public record HostSettings(
        HostAccess access, String stateDirectory, Set<String> elsewhere, String gate) {
    public HostSettings {
        Objects.requireNonNull(access.usual().way());
        stateDirectory = stateDirectory.strip();
        elsewhere = Set.copyOf(elsewhere);
        gate = gate.strip();
    }

    /// Returns a copy with what has worked for one member. The destination applies to that member
    /// alone, unless it is the first one and names the member's address.
    public HostSettings with(HostTarget member, HostAccess.Host host, String directory) {
        var template =
                member.fill(stateDirectory).equals(directory)
                        ? stateDirectory
                        : directory.replaceAll(
                                "(?<=/)" + Pattern.quote(member.name()) + "(?=/|$)", "{member}");
        return new HostSettings(accessWith(member, host), template, elsewhere, gate);
    }

    private HostAccess accessWith(HostTarget member, HostAccess.Host host) {
        var before = access.of(member.name());
        if (host.equals(new HostAccess.Host(before.way(), member.fill(before.destination())))) {
            return access;
        }
        var general = host.destination().replaceFirst("[^@\\s]+$", "{address}");
        return !reachesHosts()
                        && host.way() == HostAccess.Way.SSH
                        && member.fill(general).equals(host.destination())
                ? HostAccess.ssh(general)
                : access.with(member.name(), host);
    }

    /// Returns whether commands reach any host.
    public boolean reachesHosts() {
        return !access.equals(HostAccess.BY_HAND);
    }
}
