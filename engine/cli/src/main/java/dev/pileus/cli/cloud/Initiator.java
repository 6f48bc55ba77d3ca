package dev.pileus.cli.cloud;

import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.plan.ExistingCluster;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The computer on which `cloud init` runs.
///
/// @param self its host report; it has no daemon if this computer only directs the set-up of other
///   servers
record Initiator(CloudHost host, HostReport self, CephServices services, PendingAddition pending) {
    /// Returns whether a set-up that this computer takes part in has begun and has not ended.
    private boolean isUnfinished() {
        return self.unfinished().isPresent();
    }

    /// Returns whether this computer can be one of the new members.
    boolean canTakePart() {
        return self.daemon().isPresent() && cluster().isEmpty();
    }

    /// Returns the cluster to which servers are added: this computer's, once its own set-up has
    /// ended.
    Optional<ExistingCluster> cluster() {
        return self.daemon()
                .filter(daemon -> !daemon.memberName().isEmpty() && !isUnfinished())
                .map(_ -> new ExistingCluster(host.daemon(), services));
    }

    /// Returns this computer's IP addresses.
    List<String> addresses() {
        return prefixes().map(prefix -> IpLiterals.text(prefix.address())).toList();
    }

    /// Returns the addresses at which the found servers may reach this computer: the address
    /// recorded in an unfinished set-up, else the addresses that share a subnet with a server, else
    /// all.
    List<String> addressesTowards(List<Lookup.Candidate> servers) {
        var earlier = self.unfinished().flatMap(spec -> spec.member(self.name()));
        if (earlier.isPresent()) {
            return List.of(earlier.get().address());
        }
        var others = servers.stream().map(one -> InetAddress.ofLiteral(one.address())).toList();
        var near =
                prefixes()
                        .filter(prefix -> others.stream().anyMatch(prefix::contains))
                        .map(prefix -> IpLiterals.text(prefix.address()))
                        .toList();
        return near.isEmpty() ? addresses() : near;
    }

    private Stream<Subnet> prefixes() {
        return self.nics().stream()
                .flatMap(nic -> nic.addresses().stream())
                .flatMap(text -> Subnet.parse(text).stream())
                .filter(prefix -> !prefix.address().isLoopbackAddress());
    }
}
