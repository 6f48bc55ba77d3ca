package dev.pileus.model.join.token;

import dev.pileus.api.Network.NewNetwork;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.Endpoint;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ServerChange;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Bootstraps a cluster on a standalone server.
///
/// @param server the standalone server
/// @param presented receives the new cluster certificate as PEM
public record ClusterFormation(NewCluster wanted, Server server, Consumer<String> presented)
        implements StepPlan {
    private static final String PROJECT = "default";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Override
    public String key() {
        return "formation.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(wanted.name());
    }

    @Override
    public List<Step> steps() {
        var steps = new ArrayList<Step>();
        steps.add(
                step(
                        wanted.address(),
                        "address",
                        new Listen(wanted.address(), wanted.config(server))));
        if (!wanted.pool().isEmpty()) {
            steps.add(step(NewCluster.POOL, "pool", new AddPool(wanted.pool())));
        }
        if (!wanted.bridge().isEmpty()) {
            steps.add(step(wanted.bridge(), "bridge", new AddBridge(wanted.bridge())));
        }
        if (!wanted.devices().isEmpty()) {
            steps.add(step(PROJECT, "profile", new Offer(wanted.devices())));
        }
        steps.add(step(wanted.name(), "cluster", new Form(wanted.name(), presented)));
        return steps;
    }

    private static Step step(String subject, String action, Task task) {
        return new Step(
                subject, Phrase.of("formation.step." + action), Phrase.verbatim(""), "", task);
    }

    /// Sets the server's keys. Registers the new address with the client first, since the server
    /// may then listen only there.
    private record Listen(String address, Map<String, String> config) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            server.members().expectAt(List.of(Endpoint.parse("https://" + address)));
            config.forEach((key, value) -> server.server().set(Map.of(key, value)));
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(StoredObjects.server().has(config));
        }
    }

    private record AddPool(String driver) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            context.server()
                    .storagePools()
                    .create(new NewStoragePool(NewCluster.POOL, driver, "", Map.of()));
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredObjects.resource(
                                    ResourceKinds.POOL, new Entity.StoragePool(NewCluster.POOL))
                            .exists());
        }
    }

    private record AddBridge(String name) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            context.server()
                    .networks()
                    .create(PROJECT, new NewNetwork(name, "bridge", "", Map.of()));
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredObjects.resource(ResourceKinds.NETWORK, new Entity.Network(PROJECT, name))
                            .exists());
        }
    }

    /// Adds devices to the default profile, so that new instances get them.
    private record Offer(Map<String, Map<String, String>> devices) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            context.server()
                    .profiles()
                    .change(PROJECT, "default", new ProfileUpdate("", Map.of(), devices));
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredObjects.editable(
                                    ResourceKinds.PROFILE, new Entity.Profile(PROJECT, "default"))
                            .has(
                                    StoredValues.of(
                                            SharedConfig.of(
                                                    new ProfileUpdate("", Map.of(), devices)))));
        }
    }

    /// Enables clustering, then reads the new certificate at once over the connection that is still
    /// open: a new connection would not trust it. The earlier steps are therefore read back first.
    private record Form(String name, Consumer<String> presented) implements Task, ServerChange {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            var readBack = context.readBack();
            readBack.confirm();
            context.finish(server.cluster().bootstrap(name), TIMEOUT);
            var formed = server.server().get().environment();
            presented.accept(formed.certificate());
            readBack.found(
                    formed.serverClustered()
                            ? ResultFinding.holds(Phrase.of("stored.clustered"))
                            : ResultFinding.differs(
                                    Phrase.of("stored.standalone"), Phrase.of("stored.remedy")));
        }
    }
}
