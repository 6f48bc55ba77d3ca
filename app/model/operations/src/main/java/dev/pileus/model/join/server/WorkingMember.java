package dev.pileus.model.join.server;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Expects that another member reaches a new one, and that its pools and networks work there. The
/// database lists a new member as online before anything has reached it, and a join succeeds
/// although a network fails to start.
public record WorkingMember(String name) implements Postcondition {
    private static final String UNAVAILABLE = "Unavailable";

    @Override
    public Phrase expected() {
        return Phrase.of("joining.result.works", name);
    }

    @Override
    public Duration timeout() {
        return Duration.ofSeconds(20);
    }

    @Override
    public ResultFinding check(Reading now) {
        var cluster = now.server();
        // Fails as unread, and not as a fault of the new member, while the cluster does not answer.
        var address = cluster.members().get(name).value().url();
        try {
            var _ = cluster.server().get(name);
        } catch (ClientException unreached) {
            return ResultFinding.differs(
                            Phrase.of(
                                    "joining.result.unreached", name, address, unreached.reason()),
                            Phrase.of("joining.result.unreached.advice", name))
                    .soFar();
        }
        var unavailable = unavailable(cluster);
        if (unavailable.isEmpty()) {
            return ResultFinding.holds();
        }
        var reasons =
                cluster.warnings().list().stream()
                        .filter(warning ->
                                warning.location().equals(name)
                                        && Availability.isReportedBy(warning))
                        .map(Warning::lastMessage)
                        .toList();
        return ResultFinding.differs(
                Phrase.of("joining.result.unavailable", name, Phrase.firstOf(unavailable, 5, ", ")),
                Phrase.of("joining.result.unavailable.advice", String.join(" ", reasons)));
    }

    /// Leaves out the OVN networks of other projects, which stand or fall with those listed.
    private List<String> unavailable(ServerApi cluster) {
        var pools =
                Reads.each(
                        cluster.storagePools().list(),
                        pool ->
                                Stream.of(cluster.storagePools().getAt(name, pool.name()))
                                        .filter(own -> own.status().equals(UNAVAILABLE))
                                        .map(StoragePool::name));
        var networks =
                Reads.each(
                        cluster.networks().list(Project.DEFAULT).stream()
                                .filter(Network::managed)
                                .toList(),
                        network ->
                                Stream.of(
                                                cluster.networks()
                                                        .getAt(
                                                                Project.DEFAULT,
                                                                name,
                                                                network.name()))
                                        .filter(own -> own.status().equals(UNAVAILABLE))
                                        .map(Network::name));
        return Stream.concat(pools.stream(), networks.stream()).toList();
    }
}
