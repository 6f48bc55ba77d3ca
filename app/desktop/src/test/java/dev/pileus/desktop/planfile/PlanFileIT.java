package dev.pileus.desktop.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.change.PlanService;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.planfile.PlanFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/// Saving in the plan dialog and opening a file, on the sample cluster.
@ExtendWith(Desktop.class)
@SuppressWarnings("NullAway.Init") // each test opens its own window
class PlanFileIT {
    private static final PlanRequest MOVE =
            new InstanceRequest.Move(List.of(new InstanceKey("default", "web")), "node2");

    private final Lifetime lifetime = new Lifetime();
    @TempDir Path folder;
    private SampleConsole window;
    private PlanService plans;

    private void open(String language, String theme) throws IOException {
        var settings = Desktop.fresh(folder);
        window =
                SampleConsole.open(
                        settings, "--lang", language, "--theme", theme, "--size", "1100x700");
        window.show(image(true));
        var services =
                ConnectServices.in(
                        settings, Desktop.CLOCK, () -> new FoundRemotes(List.of(), List.of()));
        var nowhere =
                new SavedConnection(
                        "prod",
                        List.of(new Endpoint.Unix(folder.resolve("none"))),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        var connection = ((Opening.Opened) services.connector().openUnanswered(nowhere)).cluster();
        Desktop.act(() -> {
            lifetime.atEnd(connection::close);
            var tasks = new Tasks();
            plans =
                    new PlanService(
                            window.shell(),
                            window.cluster(),
                            window.activity(),
                            tasks,
                            new Sources(
                                    connection,
                                    "",
                                    services.book(),
                                    services.connector(),
                                    Clock.systemUTC()),
                            () -> {},
                            lifetime);
            var context =
                    new ClusterContext(
                            window.shell(),
                            window.cluster(),
                            connection,
                            plans,
                            tasks,
                            "",
                            lifetime);
            new PlanFileActions(context, services, (_, _) -> Optional.of(file())).offer();
        });
    }

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
        window.close();
    }

    @Test
    void savesAPlanAndRunsItOnlyWhileItFits() throws Exception {
        open("en", "light");
        save(MOVE);
        window.awaitSaid("Saved as");
        window.photograph("plan-saved");
        assertThat(PlanFormat.open(file()).request()).isEqualTo(MOVE);
        window.click("#plan-cancel");

        Desktop.act(() -> window.shell().actions().run("planfile.open"));
        window.click("#plan-unfold");
        window.awaitSaid("From a plan file saved on 2026-11-20 15:42.");
        assertThat(FxThread.ask(() -> window.node("#plan-run").isDisabled())).isFalse();

        window.show(image(false));
        window.awaitSaid("The consequences have changed");
        window.photograph("plan-differs");
        assertThat(FxThread.ask(() -> window.node("#plan-run").isDisabled())).isTrue();
    }

    @Test
    void offersNoFileForASecretAndSaysWhyAPlanIsNotOpened() throws IOException {
        open("ja", "dark");
        var secret = Map.of("user.password", "hunter2");
        Desktop.act(() -> plans.propose(new DefinitionChange.CreateProject("shop", "", secret)));
        window.awaitClickable("#plan-run");
        assertThat(window.shows("#plan-save")).isFalse();
        window.click("#plan-cancel");

        Files.writeString(file(), "pileus_plan: 1\n");
        Desktop.act(() -> window.shell().actions().run("planfile.open"));
        window.awaitSaid("途中で切れています");
    }

    private void save(PlanRequest request) {
        Desktop.act(() -> plans.propose(request));
        window.awaitClickable("#plan-save");
        window.click("#plan-save");
    }

    private Path file() {
        return folder.resolve("plan.yaml");
    }

    private static ClusterImage image(boolean running) {
        var image = SampleCluster.with(List.of(SampleCluster.instance("web", "node1", running)));
        ObjectNode server = Json.mapper().valueToTree(image.server());
        server.withObjectProperty("environment").put("certificate_fingerprint", "a".repeat(64));
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                Json.mapper().treeToValue(server, Server.class),
                image.cluster(),
                image.members(),
                image.groups(),
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                image.definitions(),
                Set.of(),
                image.observations());
    }
}
