package dev.pileus.model.backup.proof;

import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.api.StatusCode;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The project of one test. It and its instances carry [#MARK], and the names of its volumes begin
/// with its own. Nothing else is ever deleted. Methods that take a server block.
///
/// @param owner identifies the console that runs the test
record ScratchProject(String name, String owner) {
    static final String MARK = "user.pileus.backup.scratch";
    static final String PREFIX = "pileus-test-";

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /// Servers refuse requests about an instance while it is stopping by itself.
    private static final Retry WHILE_BUSY =
            Retry.every(Duration.ofSeconds(1)).times(30).uninterruptibly();

    static final String VOLUMES = "features.storage.volumes";

    /// Returns the scratch projects of all consoles.
    static List<ScratchProject> among(List<Project> projects) {
        return projects.stream()
                .filter(one -> one.name().startsWith(PREFIX) && one.config().containsKey(MARK))
                .map(one -> new ScratchProject(one.name(), one.config().getOrDefault(MARK, "")))
                .toList();
    }

    Project definition() {
        return new Project(
                name,
                "Scratch project of pileus backup test",
                Map.of(MARK, owner, VOLUMES, "true", "features.profiles", "true"),
                List.of());
    }

    /// Returns a name that no volume of another project has.
    String volume(int index) {
        return name + "-" + index;
    }

    void create(ServerApi server) {
        var wanted = definition();
        server.projects()
                .create(new Project.NewProject(name, wanted.description(), wanted.config()));
        if (!server.projects().get(name).value().hasOwn(VOLUMES)) {
            throw new FailedException(Phrase.of("proof.notIsolated"));
        }
    }

    /// Deletes the instances and volumes that tests have made.
    ///
    /// @param imported the name of an instance that this run has imported, which may lack the mark
    void clear(ServerApi server, String imported) {
        WHILE_BUSY.run(
                () -> clearOnce(server, imported),
                RuntimeException.class,
                failure ->
                        failure instanceof FailedException
                                || (failure instanceof ClientException client
                                        && client.failure() instanceof Failure.Refused));
    }

    private void clearOnce(ServerApi server, String imported) {
        for (var instance : server.collections().list(List.of("instances"), name, Instance.class)) {
            if (instance.setting(MARK).equals(owner) || instance.name().equals(imported)) {
                delete(server, instance.name());
            }
        }
        for (var pool : server.storagePools().list()) {
            server.volumes().list(name, pool.name()).stream()
                    .filter(one -> one.type().equals("custom") && one.project().equals(name))
                    .filter(one -> one.name().matches(name + "-\\d+"))
                    .forEach(one -> server.volumes().delete(pool.name(), one));
        }
    }

    /// Deletes the project; fails if it holds something that no test has made.
    void remove(ServerApi server) {
        clear(server, "");
        server.projects().delete(name);
    }

    private void delete(ServerApi server, String instance) {
        var calls = server.instances();
        var context = StepContext.detached(server);
        if (calls.get(name, instance).value().statusCode() != StatusCode.STOPPED) {
            InstanceStop.force(context, new InstanceKey(name, instance));
        }
        context.finish(calls.delete(name, instance), TIMEOUT);
    }
}
