package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.instances.forms.FieldEdit;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealLxd;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Pools and networks with values per member on LXD, which from version 6 changes them in
/// background operations.
@RealLxd
@Timeout(900)
class MemberDefinitionsIT {
    private static final String LINKS = "bridge.external_interfaces";

    @Test
    void beginsWithoutAMemberThenFinishesEditsAndDeletes() throws Exception {
        var softly = new SoftAssertions();
        try (var cluster = LxdCluster.start(ClusterOptions.size(2).inNamespaces());
                var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var session = new StoredSession(console, softly);
            var disk = Files.createDirectory(cluster.root().resolve("disk")).toString();
            var pool = define(Kind.POOL, "dir", Map.of("user.a", "1"), Map.of("source", disk));
            var bridge =
                    define(
                            Kind.NETWORK,
                            "bridge",
                            Map.of("ipv4.address", "none", "ipv6.address", "none"),
                            Map.of(LINKS, "spare0"));
            var both = List.of(pool, bridge);

            cluster.killDaemon("m2");
            awaitSecond(console, MemberStatus.OFFLINE);
            for (var request : both) {
                // The values of m2 cannot be read back, so the result is not confirmed.
                console.attempt(console.plan(request));
                console.awaitImage(image ->
                        request.wanted().in(image).members().size() == 2
                                && request.wanted().in(image).isUnfinished());
            }

            cluster.startDaemon("m2");
            cluster.awaitOnline();
            awaitSecond(console, MemberStatus.ONLINE);
            for (var request : both) {
                session.run(console.plan(request));
                console.awaitImage(image -> request.wanted().in(image).isCreated());
            }
            assertThat(cluster.client("storage", "get", "late", "source", "--target", "m2"))
                    .isEqualTo(disk);

            var edit =
                    new FieldChange(
                            Field.ofMember("m2", LINKS),
                            Map.of("", "spare0"),
                            Map.of("", "spare1"));
            session.run(console.plan(new FieldEdit(bridge.subject(), List.of(edit), List.of())));
            assertThat(cluster.client("network", "show", "late", "--target", "m2"))
                    .contains("spare1");
            assertThat(cluster.client("network", "show", "late", "--target", "m1"))
                    .doesNotContain(LINKS);

            var invalid = new FieldChange(Field.ofKey("bridge.mtu"), Map.of(), Map.of("", "wide"));
            var refused =
                    console.attempt(
                            console.plan(
                                    new FieldEdit(bridge.subject(), List.of(invalid), List.of())));
            assertThat(refused.isDone()).isFalse();
            assertThat(LiveRequests.said(refused.remarks())).contains("wide");

            // LXD 6 ends this operation with the status 404.
            var nic = Map.of("eth9", Map.of("type", "nic", "network", "absent"));
            var profiles = console.client.profiles();
            cluster.client("profile", "create", "front");
            assertThatThrownBy(() ->
                            profiles.update(
                                    "default", "front", new ProfileUpdate("", Map.of(), nic), ""))
                    .hasMessageContaining("absent");

            var subjects = List.<Entity>of(pool.subject(), bridge.subject());
            session.run(console.plan(new DefinitionChange.Delete(subjects)));
        }
        softly.assertAll();
    }

    private static DefinitionChange.Define define(
            Kind kind, String type, Map<String, String> common, Map<String, String> ofSecond) {
        return new DefinitionChange.Define(
                new DefinitionRequest(
                        kind,
                        kind == Kind.POOL ? "" : "default",
                        "late",
                        type,
                        "",
                        common,
                        Map.of("m2", ofSecond),
                        false,
                        List.of()));
    }

    private static void awaitSecond(LiveRequests console, MemberStatus status) {
        console.awaitImage(image ->
                image.member("m2")
                        .filter(one ->
                                one.condition() == status
                                        && one.isSilent() == (status == MemberStatus.OFFLINE))
                        .isPresent());
    }
}
