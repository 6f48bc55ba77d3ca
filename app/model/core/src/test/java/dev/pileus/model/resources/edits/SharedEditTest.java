package dev.pileus.model.resources.edits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StoragePool;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Scene;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SharedEditTest {
    private static final Map<String, String> NIC = Map.of("type", "nic", "network", "ovn0");
    private static final Map<String, String> DISK = Map.of("type", "disk", "pool", "fast");

    private final Scene scene = SampleImages.incus();
    private final List<Instance> instances = new ArrayList<>();

    private void instance(String name, Map<String, Map<String, String>> own, String... profiles) {
        instances.add(
                new Instance(
                        name,
                        "default",
                        "container",
                        "Running",
                        StatusCode.RUNNING,
                        "m1",
                        "x86_64",
                        "",
                        false,
                        false,
                        List.of(profiles),
                        Map.of(),
                        own,
                        Map.of(),
                        Map.of("eth0", NIC, "root", DISK),
                        Instant.EPOCH,
                        Instant.EPOCH,
                        null,
                        null));
    }

    private static Profile profile(String name, Map<String, String> nic) {
        return new Profile(name, "", Map.of(), Map.of("eth0", nic), List.of(), "default");
    }

    private static Network network(String name, Map<String, String> config) {
        return new Network(
                config, "", name, "bridge", List.of(), true, "Created", List.of(), "default");
    }

    private PlannedChange plan(ConfigChange change) {
        var image = scene.image();
        var definitions =
                new ClusterDefinitions(
                        List.of(
                                new StoragePool(
                                        Map.of(), "", "fast", "ceph", List.of(), "Created",
                                        List.of())),
                        List.of(
                                network("uplink", Map.of()),
                                network("ovn0", Map.of("network", "uplink"))),
                        List.of(),
                        Map.of(),
                        List.of(
                                profile("web", NIC),
                                profile("other", Map.of("type", "nic", "network", "br1"))),
                        List.of());
        return Planner.plan(
                change,
                PlanFacts.of(
                        new ClusterImage(
                                image.takenAt(),
                                image.link(),
                                image.server(),
                                image.cluster(),
                                image.members(),
                                List.of(),
                                instances,
                                List.of(),
                                List.of(),
                                List.of(),
                                image.unread(),
                                definitions,
                                Set.of(),
                                image.observations()),
                        ""));
    }

    private PlannedChange editProfile(
            Map<String, String> config, Map<String, Map<String, String>> devices) {
        return plan(
                new ConfigChange.OfProfile(
                        new Entity.Profile("default", "web"),
                        new ProfileUpdate("", config, devices),
                        ""));
    }

    private String networkCautions(String key) {
        return LiveRequests.said(
                plan(new ConfigChange.OfNetwork(
                                new Entity.Network("default", "uplink"),
                                new ConfigUpdate("", Map.of(key, "x")),
                                ""))
                        .cautions());
    }

    private String poolCautions(String key) {
        return LiveRequests.said(
                plan(new ConfigChange.OfPool(
                                new Entity.StoragePool("fast"),
                                new ConfigUpdate("", Map.of(key, "x")),
                                ""))
                        .cautions());
    }

    private static List<String> rows(PlannedChange plan) {
        return plan.sheet(PlanCase.ENGLISH).rows().stream()
                .map(row -> row.subject() + " " + row.action())
                .toList();
    }

    @Test
    void followsTheOrderOfProfilesAndOwnDevices() {
        instance("plain", Map.of(), "web");
        instance("own", Map.of("eth0", NIC), "web");
        instance("overridden", Map.of(), "web", "other");
        instance("inherits", Map.of(), "other", "web");
        instance("stranger", Map.of(), "other");

        assertThat(rows(editProfile(Map.of(), Map.of())))
                .hasSize(6)
                .endsWith(
                        "inherits may have the network interface eth0 detached and replaced",
                        "plain will lose the network interface eth0",
                        "overridden will not be affected",
                        "own will not be affected");
    }

    @Test
    void countsAMaskedDeviceAsLost() {
        instance("c1", Map.of(), "web");

        assertThat(
                        LiveRequests.said(
                                editProfile(Map.of(), Map.of("eth0", Map.of("type", "none")))
                                        .cautions()))
                .isEqualTo("1 instance will lose the network interface eth0. c1");
    }

    @Test
    void showsAHarmlessEditWithoutCautionOrSecret() {
        instance("c1", Map.of(), "web");

        var plan = editProfile(Map.of("environment.DB_PASS", "hunter2"), Map.of("eth0", NIC));

        assertThat(plan.isNoticed()).isTrue();
        assertThat(plan.cautions()).isEmpty();
        assertThat(rows(plan).toString())
                .contains("DB_PASS", "c1 will get the new settings")
                .doesNotContain("hunter2");
    }

    @Test
    void warnsOfNetworkAndPoolKeysThatAreNotKnownToBeHarmless() {
        instance("c1", Map.of());

        assertThat(networkCautions("ipv4.address"))
                .contains("may lose connections through uplink", "c1");
        assertThat(networkCautions("user.note")).isEmpty();
        assertThat(poolCautions("ceph.user.name")).contains("may lose access to disks in fast");
        assertThat(poolCautions("volume.size")).isEmpty();
    }

    @Test
    void needsNoReviewOnlyIfItIsKnownToBeUnused() {
        assertThat(editProfile(Map.of(), Map.of()).isNoticed()).isFalse();

        scene.unread(UnreadPart.Part.INSTANCES, "timeout");

        assertThat(LiveRequests.said(editProfile(Map.of(), Map.of()).cautions()))
                .contains("More instances may be affected.");
    }
}
