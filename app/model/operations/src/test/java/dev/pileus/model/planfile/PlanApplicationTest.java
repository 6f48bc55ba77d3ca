package dev.pileus.model.planfile;

import static dev.pileus.model.planfile.SamplePlans.CLOCK;
import static dev.pileus.model.planfile.SamplePlans.ENGLISH;
import static dev.pileus.model.planfile.SamplePlans.EVACUATE;
import static dev.pileus.model.planfile.SamplePlans.JAPANESE;
import static dev.pileus.model.planfile.SamplePlans.image;
import static dev.pileus.model.planfile.SamplePlans.saved;
import static dev.pileus.model.planfile.SamplePlans.scene;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.client.Endpoint;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.resources.edits.ConfigSave;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class PlanApplicationTest {
    private static final List<InstanceKey> WEB = List.of(new InstanceKey("default", "web"));

    private static final ConfigChange POOL_EDIT =
            new ConfigChange.OfPool(
                    new Entity.StoragePool("default"),
                    new ConfigUpdate("", Map.of("ceph.user.name", "x")),
                    "");

    @TempDir Path folder;

    @Test
    void savesTheEffectOfAnEditOnInstances() throws PlanFileException {
        var scene = scene().pool("default", "ceph");
        var file = saved(POOL_EDIT, image(scene));
        assertThat(objections(file, image(scene))).isEmpty();
        assertThat(application(file).plan(PlanFacts.of(image(scene), ""), ENGLISH).cautions())
                .isNotEmpty();
        assertThat(objections(file, image(scene.running("m3", "new")))).contains("+ now: new");
    }

    @Test
    void keepsThePlainWriteForEarlierFiles() throws PlanFileException {
        var used = image(scene().pool("default", "ceph"));
        var earlier = saved(POOL_EDIT, used.withInstances(List.of()));
        var plan = application(earlier).plan(PlanFacts.of(used, ""), ENGLISH);
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.current()).isInstanceOf(ConfigSave.class).isEqualTo(POOL_EDIT.plainWrite());
    }

    @Test
    void ignoresLanguageRemoteLeaderAndOtherInstances() throws PlanFileException {
        var file = saved(EVACUATE, image(scene()));
        var later =
                scene().running("m1", "new")
                        .member("m1", "roles", List.of("database"))
                        .member("m2", "roles", List.of("database-leader", "database"));

        var plan = application(file).plan(PlanFacts.of(image(later), "prod"), JAPANESE);

        assertThat(plan.obstacles()).isEmpty();
    }

    @Test
    void ignoresTimes() throws PlanFileException {
        var file = saved(EVACUATE, image(scene().reach(Reachability.failing(Instant.EPOCH), "m1")));

        assertThat(file.consequences()).anyMatch(one -> one.fact().contains("justSilent"));
        assertThat(
                        objections(
                                file,
                                image(scene().reach(Reachability.failing(CLOCK.instant()), "m1"))))
                .isEmpty();
    }

    @Test
    void ignoresDiskUsage() throws PlanFileException {
        var file =
                saved(
                        new InstanceRequest.Move(WEB, "m3"),
                        withWeb(
                                "state",
                                Map.of("disk", Map.of("root", Map.of("usage", 5_000_000_000L)))));

        assertThat(objections(file, image(scene()))).isEmpty();
    }

    @Test
    void showsWhatDiffers() throws PlanFileException {
        var file = saved(EVACUATE, image(scene()));
        var later =
                scene().running("m3", "a", "b", "c").add(Guest.running("tmp").on("m2").passing());

        assertThat(objections(file, image(later)))
                .contains(
                        "have changed",
                        "− saved: web · migrate · m3",
                        "+ now: web · migrate · m1",
                        "+ now: tmp · delete");
        assertThat(
                        application(file)
                                .plan(PlanFacts.of(image(later), ""), ENGLISH)
                                .sheet(ENGLISH)
                                .approval()
                                .possible())
                .isFalse();
    }

    @Test
    void noticesAWeakerQuorum() throws PlanFileException {
        var file = saved(EVACUATE, image(scene()));

        assertThat(objections(file, image(scene().status("Offline", "m1")))).contains("+ now:");
    }

    @Test
    void doesNotDeleteALaterInstanceOfTheSameName() throws PlanFileException {
        var file = saved(new InstanceRequest.Delete(WEB), image(scene()));

        assertThat(objections(file, withWeb("created_at", "2026-11-21T00:00:00Z")))
                .contains("+ now: web is the instance that was created on 2026-11-21");
    }

    @Test
    void doesNotRestartWhatWasRestartedSince() throws PlanFileException {
        var file =
                saved(
                        new InstanceRequest.ChangePower(
                                PowerChange.Power.RESTART, WEB, false, Instant.EPOCH),
                        image(scene()));

        assertThat(objections(file, withWeb("last_used_at", "2026-11-21T00:00:00Z")))
                .contains("last started");
    }

    @Test
    void tellsAnotherClusterFromAReplacedCertificate() throws PlanFileException {
        var file = saved(EVACUATE, image(scene()));
        var other = Scene.of(Software.INCUS_NEWEST, "x1", "x2");

        assertThat(objections(file, other.imageWithCertificate("b".repeat(64))))
                .contains("for another cluster", "prod");
        assertThat(objections(file, scene().imageWithCertificate("b".repeat(64))))
                .contains("same members", "certificate was replaced");
        assertThat(objections(file, scene().imageWithCertificate(""))).contains("not known");
    }

    @Test
    void followsAKnownClusterToItsNewCertificateButNotItsWildcardToAnother()
            throws PlanFileException {
        var own = scene().certificate("server", "m1").certificate("server", "m2");
        var other = Scene.of(Software.INCUS_NEWEST, "x1", "x2").certificate("server", "x1");
        var rebuilt = scene().certificate("server", "y1");
        var file = saved(EVACUATE, image(own));
        var registry = new ClusterRegistry(folder);
        var prod =
                new SavedConnection(
                        "prod",
                        List.of(Endpoint.parse("https://m1:8443")),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        registry.register(prod, image(own));
        registry.register(prod.renamed("lab"), image(other));

        assertThat(objections(file, own.imageWithCertificate("b".repeat(64)))).isEmpty();
        assertThat(objections(file, rebuilt.imageWithCertificate("b".repeat(64))))
                .contains("set up again");
        assertThat(objections(file, image(other))).contains("same certificate, but other members");
    }

    @Test
    void objectsToAPlanThatWasBegunHoweverItEnded() throws PlanFileException, IOException {
        var image = image(scene());
        var file = saved(EVACUATE, image);
        var applied = new AppliedPlans(folder, CLOCK);

        assertThat(applied.begin(file, false)).isTrue();
        assertThat(applied.begin(file, false)).as("a second process").isFalse();
        assertThat(objections(file, image)).contains("already started");
        applied.end(file, false);
        assertThat(objections(file, image)).contains("did not finish");
        applied.end(file, true);
        assertThat(objections(file, image)).contains("already applied on 2026-11-20 15:42");
        Files.writeString(
                folder.resolve("applied-plans").resolve(PlanFormat.id(file)).resolve("result.json"),
                "{");
        assertThat(objections(file, image)).contains("already started");
        assertThat(
                        new PlanApplication(file, applied, true)
                                .plan(PlanFacts.of(image, ""), ENGLISH)
                                .obstacles())
                .isEmpty();
    }

    private static ClusterImage withWeb(String key, Object value) {
        var image = image(scene());
        return image.withInstances(
                image.instances().stream()
                        .map(one -> {
                            ObjectNode fields = Json.mapper().valueToTree(one);
                            fields.set(key, Json.mapper().valueToTree(value));
                            return one.name().equals("web")
                                    ? Json.mapper().treeToValue(fields, Instance.class)
                                    : one;
                        })
                        .toList());
    }

    private PlanApplication application(SavedPlan file) {
        return new PlanApplication(file, new AppliedPlans(folder, CLOCK), false);
    }

    private String objections(SavedPlan file, ClusterImage image) {
        return application(file).plan(PlanFacts.of(image, ""), ENGLISH).objections().stream()
                .map(remark -> ENGLISH.text(remark.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
