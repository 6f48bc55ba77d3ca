package dev.pileus.model.members;

import static dev.pileus.model.members.StoredSession.COMMANDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewInstance;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.ImageImport;
import dev.pileus.model.definitions.ImageNaming;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.instances.InstanceCreation;
import dev.pileus.model.instances.InstanceDeletion;
import dev.pileus.model.instances.InstanceEdit;
import dev.pileus.model.instances.schedules.ScheduleRequest;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Instances, volumes and images, for [StoredResultsIT]. Needs [StoredDefinitionCases#definitions].
record StoredInstanceCases(StoredSession session, LiveRequests console, ServerApi server) {
    private static final InstanceKey WEB = new InstanceKey("default", "web");

    StoredInstanceCases(StoredSession session) {
        this(session, session.console(), session.console().client);
    }

    void instances() {
        var wanted =
                new NewInstance(
                        "web",
                        "",
                        "",
                        InstanceSource.image(RealCluster.IMAGE),
                        Map.of("user.a", "1", "user.b", "", "image.os", "other"),
                        Map.of(),
                        null,
                        false,
                        false,
                        "",
                        false);
        session.run(new InstanceCreation("default", wanted, "m1", true, COMMANDS, List.of()));
        editInstance(InstanceEdit.Kind.SNAPSHOT, "s1");
        var subject = new Entity.Instance("default", "web");
        var present = server.instances().get("default", "web").value();
        var config = new HashMap<>(present.config());
        config.putAll(Map.of("user.a", "", "boot.autostart", "0"));
        session.save(
                new ConfigChange.OfInstance(subject, present.writable().withConfig(config), ""));
        editInstance(InstanceEdit.Kind.REVERT, "s1");
        editInstance(InstanceEdit.Kind.FORGET, "s1");
        console.awaitImage(image -> image.instance(WEB).isPresent());
        session.run(
                console.plan(
                        new ScheduleRequest(
                                subject,
                                Map.of(
                                        "snapshots.schedule",
                                        "@daily, @weekly",
                                        "snapshots.expiry",
                                        "1w"))));
        volumes();
        session.run(
                new InstanceDeletion(
                        List.of(new InstanceDeletion.Doomed(WEB, true, false, List.of())),
                        COMMANDS));
    }

    private void editInstance(InstanceEdit.Kind kind, String name) {
        session.run(
                new InstanceEdit(kind, List.of(WEB), name, List.of(), COMMANDS, Optional.empty()));
    }

    private void volumes() {
        var volume = VolumeChange.fresh("default", "data", "", "filesystem").on("m1");
        for (var step :
                List.of(
                        "CREATE m1 -",
                        "ATTACH default/web /data",
                        "DETACH default/web -",
                        "SNAPSHOT s1 -",
                        "REVERT s1 -",
                        "FORGET s1 -",
                        "COPY m1 fast/copy",
                        "DELETE - -")) {
            var words = step.split(" ", 3);
            session.run(
                    new VolumeChange(
                            VolumeChange.Kind.valueOf(words[0]),
                            "fast",
                            volume,
                            words[1],
                            words[2],
                            COMMANDS,
                            Optional.empty()));
        }
        server.volumes()
                .delete("fast", VolumeChange.fresh("default", "copy", "", "filesystem").on("m1"));
    }

    void images(Path folder) {
        var image = server.images().list("default").getFirst();
        var subject = new Entity.Image("default", image.fingerprint());
        session.run(new ImageNaming(subject, "base/1.0", false, COMMANDS));
        session.run(new ImageNaming(subject, "base/1.0", true, COMMANDS));
        session.save(
                new ConfigChange.OfImage(
                        subject,
                        new ImageUpdate(
                                false,
                                Map.of("os", "other", "release", ""),
                                true,
                                Instant.parse("2099-01-02T03:04:05.678Z"),
                                List.of("front", "default")),
                        ""));
        var file = folder.resolve("image.tar");
        server.images()
                .download(
                        "default",
                        image.fingerprint(),
                        (_, input) -> assertThat(copy(input, file)).isPositive());
        session.delete(subject);
        session.run(
                new ImageImport(
                        new ImageImport.Source.File(file, Optional.empty()),
                        "default",
                        "",
                        COMMANDS));
    }

    private static long copy(InputStream input, Path file) {
        try {
            return Files.copy(input, file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
