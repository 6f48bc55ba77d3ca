package dev.pileus.model.repair.causes;

import dev.pileus.model.hosts.Dial;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/// No interface of the host has the member's IP address.
final class AddressGoneCause implements OutageCause {

    @Override
    public String code() {
        return "ADDRESS_GONE";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var present = member.state().map(HostState::addresses).orElse(List.of());
        var others =
                present.stream()
                        .filter(ip -> !ip.isLoopbackAddress() && !ip.isLinkLocalAddress())
                        .map(InetAddress::getHostAddress)
                        .toList();
        // Behind NAT, a member answers at an address that its host never has.
        boolean refuses =
                cluster.witnesses().stream()
                        .anyMatch(other -> other.dial(member).equals(Optional.of(Dial.REFUSED)));
        if (present.isEmpty()
                || refuses
                || member.isUp()
                || (member.port().responds() && member.listens())
                || member.port().state() == PortReading.State.CLOSED) {
            return Optional.empty();
        }
        return member.address()
                .filter(address ->
                        address.ip()
                                .filter(ip -> !ip.isLoopbackAddress() && !present.contains(ip))
                                .isPresent())
                .map(address ->
                        found(
                                member,
                                Phrase.of(
                                        "diagnosis.evidence.addresses",
                                        address.host(),
                                        Phrase.firstOf(others, 4, ", ")),
                                address.host()));
    }
}
