package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.Warning;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.definitions.ImageImport;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.join.token.FormationRequest;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.resources.ResourceLists;
import dev.pileus.testkit.Command;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The cluster for which a release saved its plan files, and the program that saves them.
public final class ReleasedPlans {
    static final Path INPUTS = Path.of("src/test/resources/released");

    /// The folder of the files of [RequestSamples] while a release saves their plans.
    static final String SAMPLE_FOLDER = "/tmp/pileus-released";

    static final String LAB = "https://lab:8443";

    private static final JsonNode CLUSTER = Json.mapper().readTree(INPUTS.resolve("cluster.json"));

    private ReleasedPlans() {}

    /// Saves a plan of each request of a sample file, `FOLDER FILE.yaml`, or of some of the
    /// [RequestSamples], `FOLDER NAME...`.
    static void main(String[] arguments) throws IOException, PlanFileException {
        var folder = Files.createDirectories(Path.of(arguments[0], "plans"));
        if (!arguments[1].endsWith(".yaml")) {
            saveSamples(List.of(arguments).subList(1, arguments.length), folder);
            return;
        }
        var requests = YamlReader.read(Files.readString(INPUTS.resolve(arguments[1])));
        SoftAssertions.assertSoftly(each ->
                requests.entries()
                        .forEach((name, request) ->
                                each.assertThatCode(
                                                () -> save(request, folder.resolve(name + ".yaml")))
                                        .as(name)
                                        .doesNotThrowAnyException()));
    }

    private static void saveSamples(List<String> names, Path folder)
            throws IOException, PlanFileException {
        var files = Files.createDirectory(Path.of(SAMPLE_FOLDER));
        try {
            for (var sample : RequestSamples.all(files)) {
                if (names.contains(sample.name())) {
                    PlanFormat.save(
                            RequestWalkTest.saved(sample), folder.resolve(sample.name() + ".yaml"));
                }
            }
        } finally {
            Command.of("rm", "-r", SAMPLE_FOLDER).output();
        }
    }

    private static void save(YamlNode sample, Path file) throws IOException, PlanFileException {
        var request = request(sample);
        var facts = facts(request, LAB);
        assertThat(Planner.plan(request, facts).obstacles()).isEmpty();
        var cluster = PlannedCluster.of("prod", "https://m1:8443", facts.image());
        PlanFormat.save(SavedPlan.of(request, facts, cluster, SamplePlans.ENGLISH), file);
    }

    static PlanRequest request(YamlNode sample) {
        return (PlanRequest) RequestMapping.read(sample, PlanRequest.class);
    }

    /// Returns the facts of a sample request, with the saved connection `lab` at the address.
    static PlanFacts facts(PlanRequest request, String address) throws IOException {
        var volumes = all("volumes", StorageVolume.class);
        var facts =
                PlanFacts.of(image(request), "")
                        .with(new VolumeListing("default"), volumes)
                        .with(
                                new VolumeListing.All(),
                                Optional.of(Map.of("default", volumes, "spare", List.of())));
        return request instanceof ImageChange.Copy copy
                ? facts.with(
                        copy,
                        Optional.of(
                                new ImageImport.Source.Elsewhere(
                                        lab(address), copy.name(), connector())))
                : facts;
    }

    public static Connector connector() throws IOException {
        var empty = Path.of("target/no-connections");
        var own =
                new OwnIdentity(
                        empty,
                        new ClientCertificates(SamplePlans.CLOCK, new SecureRandom()),
                        "test");
        return new Connector(
                ConnectionBook.in(empty),
                () -> new FoundRemotes(List.of(), List.of()),
                own,
                SamplePlans.CLOCK);
    }

    /// Opens a connection to a socket that does not exist.
    public static ClusterConnection unanswered(Path folder) throws IOException {
        return ((Opening.Opened)
                        connector().openUnanswered(lab("unix://" + folder.resolve("none"))))
                .cluster();
    }

    private static SavedConnection lab(String address) {
        return new SavedConnection(
                "lab",
                List.of(Endpoint.parse(address)),
                Optional.empty(),
                new IdentityChoice.Own(),
                "");
    }

    static ClusterImage image(PlanRequest request) {
        var name = RequestMapping.nameOf(request);
        if (FormatVersions.of(name) == 1 && !name.startsWith("archive.")) {
            return image(request, List.of());
        }
        var extensions =
                List.of(
                        "backup_override_name",
                        "container_backup",
                        "custom_volume_backup",
                        "custom_volume_iso",
                        "instance_pool_move",
                        "instance_project_move",
                        "instances_rebuild",
                        "network_acl");
        var acl =
                Json.mapper()
                        .readValue(
                                "{\"name\": \"web\", \"project\": \"default\"}", NetworkAcl.class);
        return ResourceLists.add(image(request, extensions), NetworkAclKind.INSTANCE, List.of(acl));
    }

    private static ClusterImage image(PlanRequest request, List<String> extensions) {
        if (request instanceof FormationRequest) {
            return SamplePlans.image(Scene.of(Software.INCUS_NEWEST).standalone());
        }
        var base =
                SamplePlans.image(
                        Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4")
                                .administered()
                                .extension("cluster_healing")
                                .extension(extensions.toArray(String[]::new))
                                .config("core.https_address", "m1:8443")
                                .status("Evacuated", "m4")
                                .groups("m3", "default", "gpu")
                                .certificate("client", "laptop")
                                .certificate("client", "desk"));
        ObjectNode server = Json.mapper().valueToTree(base.server());
        server.withObjectProperty("environment").putArray("addresses").add("m1:8443");
        return new ClusterImage(
                base.takenAt(),
                base.link(),
                Json.mapper().treeToValue(server, Server.class),
                base.cluster(),
                base.members(),
                all("groups", ClusterGroup.class),
                all("instances", Instance.class),
                all("operations", Operation.class),
                all("warnings", Warning.class),
                base.certificates(),
                base.unread(),
                new ClusterDefinitions(
                        all("pools", StoragePool.class),
                        all("networks", Network.class),
                        all("images", Image.class),
                        Map.of("abcdef012345", List.of("m1", "m2")),
                        all("profiles", Profile.class),
                        all("projects", Project.class)),
                Set.of(),
                base.observations());
    }

    private static <T> List<T> all(String key, Class<T> type) {
        return CLUSTER.required(key)
                .valueStream()
                .map(one -> Json.mapper().treeToValue(one, type))
                .toList();
    }
}
