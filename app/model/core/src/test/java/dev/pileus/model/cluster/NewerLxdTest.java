package dev.pileus.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.Certificate;
import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.LxdStandIn.Release;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.testkit.Slow;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Reads from [LxdStandIn], since CI has neither LXD 5.21 nor 6.
@ParameterizedClass
@EnumSource(Release.class)
@Slow
class NewerLxdTest {
    private final Release release;
    private final LxdStandIn lxd;
    private final ServerClient client;
    private final ClientSource source;

    NewerLxdTest(Release release) throws Exception {
        this.release = release;
        lxd = new LxdStandIn(release);
        client = lxd.client();
        source = new ClientSource(client);
    }

    @AfterEach
    void close() {
        client.close();
        lxd.close();
    }

    @Test
    void restrictedCertificateSeesWhatItsProjectsHold() {
        lxd.restrictTo("blue", "green");

        assertThat(source.instances(UnaryOperator.identity()))
                .extracting(Instance::name)
                .containsExactly("of-blue", "of-green");
        assertThat(source.images())
                .extracting(Image::fingerprint, Image::project)
                .containsExactly(tuple("of-blue", "blue"), tuple("of-default", "default"));
        assertThat(source.profiles())
                .extracting(Profile::name, Profile::project)
                .containsExactly(tuple("of-blue", "blue"), tuple("of-default", "default"));
        assertThat(source.networks())
                .extracting(Network::name, Network::project)
                .containsExactly(tuple("of-default", "default"));
        assertThat(client.volumes().listAll("local"))
                .extracting(StorageVolume::name)
                .containsExactly("of-blue", "of-default");
    }

    @Test
    void administratorNeedsOneRequestForAllProjects() {
        assertThat(source.instances(UnaryOperator.identity())).hasSize(3);
        assertThat(lxd.requestsTo("/1.0/instances")).isEqualTo(1);
        assertThat(lxd.requestsTo("/1.0/projects")).isZero();
    }

    @Test
    void listThatIsRefusedForEachProjectTooIsNotTakenForEmpty() {
        lxd.fail("/1.0/instances", 403, "Forbidden");

        assertThatThrownBy(() -> source.instances(UnaryOperator.identity()))
                .isInstanceOf(TroubleException.class);
    }

    @Test
    void databaseIsNotQueriedAgainAfterARefusal() {
        assertThat(source.imageHolders()).isEmpty();
        assertThat(source.imageHolders()).isEmpty();

        assertThat(lxd.requestsTo("/internal/sql")).isEqualTo(1);
    }

    @Test
    void databaseIsQueriedAgainAfterAPassingFault() {
        lxd.fail("/internal/sql", 500, "database is locked");
        assertThat(source.imageHolders()).isEmpty();

        lxd.answer(
                "/internal/sql",
                Map.of("Results", List.of(Map.of("rows", List.of(List.of("abc m1"))))));
        assertThat(source.imageHolders()).isEqualTo(Map.of("abc", List.of("m1")));
    }

    /// The extension is one of Incus after 7.3.
    @Test
    void imagesThatNameTheirMembersNeedNoDatabase() {
        lxd.answer(
                "/1.0", Map.of("api_version", "1.0", "api_extensions", List.of("image_locations")));
        lxd.answer(
                "/1.0/images",
                List.of(Map.of("fingerprint", "abc", "locations", List.of("m2", "m1"))));

        assertThat(source.imageHolders()).isEqualTo(Map.of("abc", List.of("m1", "m2")));
        assertThat(lxd.requestsTo("/internal/sql")).isZero();
    }

    @Test
    void identitiesOutsideTheTrustStoreAreListedOnce() {
        lxd.answer(
                "/1.0/certificates",
                List.of(Map.of("name", "old", "type", "client", "fingerprint", "aa")));
        lxd.answer(
                "/1.0/auth/identities",
                List.of(
                        identity("tls", "Client certificate (unrestricted)", "aa", "old"),
                        identity("tls", "Client certificate", "bb", "fine"),
                        identity("tls", "Client certificate (pending)", "cc", "invited"),
                        identity("oidc", "OIDC client", "kim@example.org", " "),
                        identity("bearer", "Client token bearer", "dd", "robot")));

        assertThat(source.certificates())
                .extracting(Certificate::name, Certificate::type, Certificate::description)
                .containsExactly(
                        tuple("old", "client", ""),
                        tuple("fine", "identity", "ops"),
                        tuple("invited", "pending", "ops"),
                        tuple("kim@example.org", "oidc", "ops"),
                        tuple("robot", "bearer", "ops"));
    }

    @Test
    void trustStoreAloneIsNotShownAsAllWhoHaveAccess() {
        lxd.answer("/1.0/certificates", List.of());
        lxd.fail("/1.0/auth/identities", 500, "database is locked");

        assertThatThrownBy(source::certificates).isInstanceOf(TroubleException.class);
    }

    @Test
    void operationNamesItsInstance() {
        var url = "/1.0/instances/c1?project=blue";
        var snapshot = "/1.0/instances/c1/snapshots/s0?project=blue";
        var operation =
                switch (release) {
                    case LXD_5_21 ->
                            Map.of(
                                    "description",
                                    "Snapshotting instance",
                                    "resources",
                                    Map.of("instances", List.of(url)));
                    case LXD_6_9 ->
                            Map.of(
                                    "description",
                                    "Snapshotting instance",
                                    "metadata",
                                    Map.of("entity_url", snapshot));
                };
        lxd.answer("/1.0/operations", Map.of("running", List.of(operation)));

        assertThat(source.operations())
                .extracting(OperationWork::of)
                .containsExactly(
                        new OperationWork.OnInstance(
                                OperationWork.Verb.SNAPSHOTTING, new InstanceKey("blue", "c1")));
    }

    @Test
    void controlPlaneReplacesEventHub() {
        assertThat(Capabilities.of(source.server()).cluster().assignableRoles())
                .containsExactly(
                        release == Release.LXD_6_9 ? "control-plane" : "event-hub", "ovn-chassis");
    }

    private static Map<String, Object> identity(
            String method, String type, String id, String name) {
        return Map.of(
                "authentication_method",
                method,
                "type",
                type,
                "id",
                id,
                "name",
                name,
                "groups",
                List.of("ops"));
    }
}
