package dev.pileus.model.join.run;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.join.server.JoinSender;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Stops a server's instances, makes a token, and joins the server with it. The token never leaves
/// this step.
public record ServerJoin(JoinRun run) implements Task, Expecting {
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(30);

    @Override
    public List<Postcondition> postconditions() {
        return List.of(StoredObjects.member(run.name()).exists());
    }

    @Override
    public void run(StepContext context) {
        try (var opened = run.openServer()) {
            var there = context.withServer(opened.api());
            var cleanup = new JoinCleanup(run, opened.api());
            Optional<Phrase> failure;
            try {
                stopInstances(there);
                failure = join(context.server(), opened.api(), cleanup);
            } catch (ClientException | FailedException early) {
                failure = Optional.of(FailedException.wordsOf(early));
            }
            if (failure.isPresent()) {
                var words = new ArrayList<>(List.of(failure.get()));
                words.addAll(cleanup.afterFailure(there.uncancellable()));
                throw new FailedException(
                        Phrase.of("join.here.fail", run.name()), new Phrase.Joined("\n", words));
            }
        }
        if (!JoinRun.SETTLING.until(this::hasJoined)) {
            throw new FailedException(
                    Phrase.of("join.here.unknown", run.name()),
                    new Phrase.Joined(
                            " ",
                            List.of(
                                    Phrase.of("joining.run.unconfirmed"),
                                    Phrase.of("joining.run.brokenOff"))));
        }
    }

    /// Also rewrites the record beside each instance's files, from which it is recovered.
    private void stopInstances(StepContext there) {
        var calls = there.server().instances();
        var planned =
                run.intent().data().stream()
                        .map(data -> data.item().key())
                        .collect(Collectors.toSet());
        for (var instance : calls.list()) {
            if (!planned.contains(InstanceKey.of(instance))) {
                throw new FailedException(Phrase.of("joining.run.changed"));
            }
            stop(there, instance);
            if (run.intent().hasOwnDatabase()) {
                var stopped = calls.get(instance.project(), instance.name());
                there.finish(
                        calls.update(
                                instance.project(),
                                instance.name(),
                                stopped.value().writable(),
                                stopped.etag()),
                        JoinRun.OPERATION_TIMEOUT);
            }
        }
    }

    /// Stops an instance of the server if it runs; blocks.
    ///
    /// @throws FailedException if the stop would delete it
    static void stop(StepContext there, Instance instance) {
        if (instance.isUp() && instance.ephemeral()) {
            throw new FailedException(Phrase.of("joining.check.ephemeral", instance.name()));
        }
        if (instance.isUp()) {
            InstanceStop.shutDown(there, ShutdownLimit.forDiskWork(instance));
        }
    }

    /// Returns the server's words if it has given up. Without its answer the join may still
    /// succeed, so nothing may be cleaned up then.
    private Optional<Phrase> join(ServerApi cluster, ServerApi server, JoinCleanup cleanup) {
        var additions = JoinAdditions.read(run.cluster(), server);
        run.journal().beginJoin(run.intent(), additions);
        JoinRun.SETTLING.run(
                cleanup::inCluster, ClientException.class, ClientException::isOutcomeUnknown);
        if (run.cluster().capabilities().cluster().keepsOperationsOnJoin()
                && server.firstEndpoint() instanceof Endpoint.Unix) {
            new StandaloneSql(server)
                    .run(List.of("DELETE FROM operations WHERE project_id IS NOT NULL"));
        }
        var contact = cluster.server().get().environment();
        var address = HostAddress.parse(cluster.members().get(contact.serverName()).value().url());
        var token = cluster.joinTokens().create(run.name());
        var end =
                new JoinSender(server, token, JOIN_TIMEOUT)
                        .send(
                                run.intent().address(),
                                address.toString(),
                                contact.certificate(),
                                memberConfig(additions));
        return end instanceof JoinSender.End.Refused(var why) ? Optional.of(why) : Optional.empty();
    }

    /// Leaves out the pools and networks that the server has: naming a key of one fails the join.
    private List<MemberConfigKey> memberConfig(JoinAdditions additions) {
        var keys = run.intent().keys();
        var pools = additions.pools().stream().map(name -> keys.memberConfig(Owner.POOL, name));
        var networks =
                additions.networks().stream().map(name -> keys.memberConfig(Owner.NETWORK, name));
        return Stream.concat(pools, networks).flatMap(List::stream).toList();
    }

    private boolean hasJoined() {
        boolean grouped = run.cluster().capabilities().placement().hasClusterGroups();
        return Reads.attempt(run::listed)
                .flatMap(member -> member)
                .filter(member -> JoinPlacement.useFor(member, grouped) != JoinPlacement.Use.LATER)
                .isPresent();
    }
}
