package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.LxdStandIn;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.networks.ForwardKind;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.testkit.Slow;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Permissions are written as `TYPE URL ENTITLEMENT`, with the URL below `/1.0`.
@Slow
class LxdRightsTest {
    private static final String CURRENT = "/1.0/auth/identities/current";
    private static final InstanceKey WEB = new InstanceKey("blue", "web");
    private static final Entity INSTANCE = new Entity.Instance("blue", "web");
    private static final Entity.Volume VOLUME = new Entity.Volume("local", "blue", "my data", "m1");
    private static final String ON_SERVER = "server  ";
    private static final String ON_BLUE = "project /projects/blue ";
    private static final String ON_WEB = "instance /instances/web?project=blue ";
    private static final String ON_VOLUME =
            "storage_volume /storage-pools/local/volumes/custom/my%20data?project=blue&target=";

    private final LxdStandIn lxd = new LxdStandIn(LxdStandIn.Release.LXD_6_9);

    LxdRightsTest() throws Exception {
        lxd.answer(
                "/1.0",
                Map.of(
                        "api_version",
                        "1.0",
                        "auth",
                        "trusted",
                        "auth_user_method",
                        "oidc",
                        "api_extensions",
                        List.of("access_management")));
        lxd.answer("/1.0/cluster/members", List.of());
        lxd.answer("/1.0/cluster", Map.of());
        lxd.answer(
                "/1.0/instances",
                List.of(
                        Map.of(
                                "name",
                                "web",
                                "project",
                                "blue",
                                "status",
                                "Running",
                                "status_code",
                                103)));
    }

    @AfterEach
    void close() {
        lxd.close();
    }

    static Stream<Arguments> implications() {
        var all = "CREATE EDIT DELETE POWER SNAPSHOTS BACKUPS CONSOLE EXEC FILES";
        var operating = "POWER SNAPSHOTS BACKUPS CONSOLE EXEC FILES";
        return Stream.of(
                arguments(ON_SERVER + "admin", all),
                arguments(ON_SERVER + "project_manager", all),
                arguments(ON_SERVER + "can_edit", ""),
                arguments(ON_SERVER + "viewer", ""),
                arguments(ON_BLUE + "operator", all),
                arguments(ON_BLUE + "instance_manager", all),
                arguments(ON_BLUE + "can_edit", ""),
                arguments(ON_BLUE + "can_edit_instances", "EDIT"),
                arguments(ON_BLUE + "can_operate_instances", operating),
                arguments("project /projects/green operator", ""),
                arguments(ON_WEB + "operator", operating),
                arguments(ON_WEB + "user", "CONSOLE EXEC FILES"),
                arguments("instance /instances/web?project=green user", ""),
                arguments("instance /instances/db?project=blue user", ""));
    }

    @ParameterizedTest
    @MethodSource("implications")
    void followsTheModelOfLxdForAnInstance(String permission, String expected) throws Exception {
        var image = granting(permission);

        assertThat(
                        EnumSet.range(Right.CREATE, Right.FILES).stream()
                                .filter(right -> right.refusal(INSTANCE, image).isEmpty())
                                .map(Right::name)
                                .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    static Stream<Arguments> requests() {
        return Stream.of(
                arguments(
                        new InstanceRequest.Revert(WEB, "s"),
                        ON_WEB + "can_edit",
                        ON_WEB + "can_manage_snapshots",
                        "can_edit on web"),
                arguments(
                        new InstanceRequest.Delete(List.of(WEB)),
                        ON_BLUE + "instance_manager",
                        ON_WEB + "can_delete",
                        "can_update_state on web"),
                arguments(
                        new InstanceRequest.Snapshot(
                                List.of(WEB, new InstanceKey("blue", "db")), "s"),
                        ON_BLUE + "operator",
                        ON_WEB + "operator",
                        "can_manage_snapshots on db"),
                arguments(
                        new VolumeRequest.Delete(VOLUME),
                        ON_VOLUME + "m1 can_delete",
                        ON_VOLUME + "m2 can_delete",
                        "can_delete on my data"),
                arguments(
                        new VolumeRequest.Snapshot(VOLUME, "s"),
                        ON_BLUE + "can_edit_storage_volumes",
                        ON_VOLUME + "m1 can_edit",
                        "can_manage_snapshots on my data"),
                arguments(
                        new VolumeRequest.Detach(VOLUME, WEB),
                        ON_WEB + "can_edit",
                        ON_BLUE + "storage_volume_manager",
                        "can_edit on web"),
                arguments(
                        new ImageChange.AddAlias(new Entity.Image("blue", "ab"), "a"),
                        ON_BLUE + "image_alias_manager",
                        ON_BLUE + "image_manager",
                        "can_create_image_aliases in the project blue"),
                arguments(
                        DefinitionChange.deletion(new NetworkAcl.Id("blue", "acl")),
                        ON_BLUE + "can_delete_network_acls",
                        ON_BLUE + "network_manager",
                        "can_delete on acl"),
                arguments(
                        DefinitionChange.deletion(
                                new ForwardKind.Id("blue", "br0", "192.0.2.1", "")),
                        ON_BLUE + "can_edit_networks",
                        ON_BLUE + "can_delete_networks",
                        "can_edit on br0"),
                arguments(
                        DefinitionChange.deletion(new Entity.Project("blue")),
                        ON_BLUE + "can_delete",
                        ON_BLUE + "operator",
                        "can_delete on blue"),
                arguments(
                        new DefinitionChange.CreateProject("red", "", Map.of()),
                        ON_SERVER + "project_manager",
                        ON_SERVER + "can_edit",
                        "can_create_projects on the server"),
                arguments(
                        new RevokeTokenRequest("m4"),
                        ON_SERVER + "admin",
                        ON_SERVER + "viewer",
                        "can_edit on the server"));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void aPlanNamesTheMissingEntitlement(
            PlanRequest request, String enough, String tooLittle, String missing) throws Exception {
        assertThat(obstacles(request, granting(enough)))
                .noneMatch(text -> text.contains("identity") || text.contains("certificate"));
        assertThat(obstacles(request, granting(tooLittle)))
                .containsExactly("Your identity lacks " + missing + ".");
    }

    @Test
    void unknownRightsForbidNothing() throws Exception {
        lxd.fail(CURRENT, 500, "database is locked");

        for (var image :
                List.of(read(), granting(ON_BLUE + "newer_role"), granting("instance /%zz user"))) {
            assertThat(Right.DELETE.refusal(INSTANCE, image)).isEmpty();
        }
    }

    @Test
    void anIdentityWithoutGroupsMayDoNothing() throws Exception {
        assertThat(Right.EXEC.refusal(INSTANCE, granting())).isPresent();
    }

    @Test
    void changingMembersNeedsACompleteView() throws Exception {
        var member = new Entity.Member("m1");

        assertThat(
                        Right.EDIT
                                .refusal(member, granting(ON_SERVER + "can_edit"))
                                .map(Remark::headline))
                .contains(Phrase.of("plan.rights.partial"));
        assertThat(
                        Right.EDIT.refusal(
                                member, granting(ON_SERVER + "can_edit", ON_SERVER + "viewer")))
                .isEmpty();
    }

    @Test
    void anEditDoubtsItsReachWhereInstancesAreHidden() throws Exception {
        var profile = new Entity.Profile("blue", "default");

        assertThat(ResourceKinds.PROFILE.doubts(profile, granting(ON_BLUE + "profile_manager")))
                .contains(new Doubt.Restricted());
        assertThat(ResourceKinds.PROFILE.doubts(profile, granting(ON_BLUE + "operator")))
                .doesNotContain(new Doubt.Restricted());
        assertThat(
                        ResourceKinds.POOL.doubts(
                                new Entity.StoragePool("local"),
                                granting(ON_SERVER + "storage_pool_manager")))
                .contains(new Doubt.Restricted());
    }

    private static List<String> obstacles(PlanRequest request, ClusterImage image) {
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());
        return Planner.plan(request, PlanFacts.of(image, "")).obstacles().stream()
                .map(one -> english.text(one.headline()))
                .toList();
    }

    private ClusterImage granting(String... permissions) throws InterruptedException {
        var granted =
                Stream.of(permissions)
                        .map(one -> one.split(" ", -1))
                        .map(words ->
                                Map.of(
                                        "entity_type",
                                        words[0],
                                        "url",
                                        "/1.0" + words[1],
                                        "entitlement",
                                        words[2]))
                        .toList();
        lxd.answer(CURRENT, Map.of("fine_grained", true, "effective_permissions", granted));
        return read();
    }

    private ClusterImage read() throws InterruptedException {
        try (var client = lxd.client()) {
            return FreshImage.read(
                    client,
                    Set.of(UnreadPart.Part.INSTANCES),
                    Duration.ofSeconds(15),
                    InstantSource.system());
        }
    }
}
