package dev.pileus.model.backup.restore;

import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// A backup, and the cluster into which a test plans its restore.
abstract class RestoreScene {
    static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    static final Guest WEB = Guest.running("web").on("m1");
    static final Guest DB =
            Guest.running("db")
                    .on("m2")
                    .device("data", "type=disk", "pool=local", "source=data", "path=/data");

    final SampleBackup backup = new SampleBackup();
    final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2").uses("m1", 1, 900).uses("m2", 1, 900);

    final List<StoragePool> pools = new ArrayList<>(List.of(backup.pool.definition()));
    final List<Network> networks = new ArrayList<>();
    final List<Profile> profiles = new ArrayList<>();
    Map<String, String> project = Map.of();
    RestoreSelection selection = RestoreSelection.EVERYTHING;
    RestoreMapping mapping = RestoreMapping.NONE;

    BackupRestorePlan plan() {
        var base = scene.image();
        ObjectNode server = Json.mapper().valueToTree(base.server());
        var drivers =
                server.withObjectProperty("environment").putArray("storage_supported_drivers");
        Stream.of("dir", "zfs", "ceph").forEach(name -> drivers.addObject().put("Name", name));
        var definitions =
                new ClusterDefinitions(
                        pools,
                        networks,
                        List.of(),
                        Map.of(),
                        profiles,
                        List.of(new Project("default", "", project, List.of())));
        return backup.plan(
                new ClusterImage(
                        base.takenAt(),
                        base.link(),
                        Json.mapper().treeToValue(server, Server.class),
                        base.cluster(),
                        base.members(),
                        base.groups(),
                        base.instances(),
                        base.operations(),
                        base.warnings(),
                        base.certificates(),
                        base.unread(),
                        definitions,
                        Set.of(),
                        base.observations()),
                selection,
                mapping);
    }

    List<ImportTarget> targets() {
        return plan().steps().stream()
                .map(step -> ((ArchiveTask) step.task()).upload().target())
                .toList();
    }

    String omitted() {
        return plan().omitted().stream()
                .map(one -> ENGLISH.text(one.sentence()))
                .collect(Collectors.joining("\n"));
    }

    static String texts(List<Remark> remarks) {
        return remarks.stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }

    static Network bridge(String name) {
        return new Network(
                Map.of("ipv4.address", "10.0.0.1/24"),
                "",
                name,
                "bridge",
                List.of(),
                true,
                "Created",
                List.of(),
                "default");
    }

    static ArchiveTask task(BackupRestorePlan plan, String subject) {
        var found = plan.steps().stream().filter(step -> step.subject().equals(subject));
        return (ArchiveTask) found.findFirst().orElseThrow().task();
    }
}
