package dev.pileus.model.members;

import static dev.pileus.model.change.SampleImages.incus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.api.MemberUpdate;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.resources.edits.ConfigDraft;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigChangeTest {
    private static final ConnectionMark PRODUCTION =
            new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, false);
    private static final ConnectionMark READ_ONLY =
            new ConnectionMark(ConnectionMark.Purpose.TEST, true);
    private static final Entity PROFILE = new Entity.Profile("shop", "web");

    private final Script server = Script.start();
    private final ServerClient client = server.client();

    ConfigChangeTest() throws Exception {}

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    /// Each kind with its path, and whether it needs an administrator.
    static Stream<Arguments> kinds() {
        return Stream.of(
                arguments(new Entity.Member("m2"), "/1.0/cluster/members/m2", true),
                arguments(new Entity.StoragePool("fast"), "/1.0/storage-pools/fast", true),
                arguments(new Entity.Project("shop"), "/1.0/projects/shop", true),
                arguments(new Entity.Instance("shop", "web"), "/1.0/instances/web", false),
                arguments(new Entity.Network("shop", "net"), "/1.0/networks/net", false),
                arguments(new Entity.Image("shop", "ab12"), "/1.0/images/ab12", false),
                arguments(PROFILE, "/1.0/profiles/web", false));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void isSentOnlyPastTheGuards(Entity entity, String path, boolean needsAdministrator)
            throws Exception {
        server.answers(path, "{}");
        var change = request(entity, "");
        var agreed = Consent.NONE.onProduction();
        PlanCase.planning(change, incus().image())
                .steps(entity.name() + " | Replace the configuration")
                .result("Changed the configuration of " + entity.name() + ".")
                .check();

        assertRefused(() -> run(change, READ_ONLY, agreed), "plan.readOnly");
        assertRefused(() -> run(change, PRODUCTION, Consent.NONE), "plan.refused.production");
        assertThat(Planner.plan(change, PlanFacts.of(incus().restricted().image(), "")).obstacles())
                .hasSize(needsAdministrator ? 1 : 0);

        run(change, PRODUCTION, agreed);
        assertThat(writes()).singleElement().asString().startsWith("PUT " + path + " ");
    }

    @Test
    void doesNotRestoreASnapshot() throws Exception {
        server.answers("/1.0/instances/web", "{}");
        var change = request(new Entity.Instance("shop", "web"), "restore: monday");

        assertRefused(() -> run(change, ConnectionMark.NONE, Consent.NONE), "config.plan.restores");
    }

    @Test
    void doesNotChangeRoles() {
        server.answers("/1.0/cluster/members/m2", "{}");
        var update = new MemberUpdate(List.of("database-client"), "", "", Map.of(), List.of());
        var change = new ConfigChange.OfMember(new Entity.Member("m2"), update, "");

        assertRefused(() -> run(change, ConnectionMark.NONE, Consent.NONE), "config.plan.roles");
    }

    @Test
    void doesNotDropTheMarkerOfCeph() {
        server.answers("/1.0/cluster/members/m2", "{\"config\":{\"user.pileus.ceph\":\"1\"}}");
        var update = new MemberUpdate(List.of(), "", "", Map.of(), List.of());
        var change = new ConfigChange.OfMember(new Entity.Member("m2"), update, "");

        assertRefused(
                () -> run(change, ConnectionMark.NONE, Consent.NONE),
                "members.edit.ceph",
                "user.pileus.ceph",
                "m2");
    }

    @Test
    void triesAgainWhenTheVersionWasOutdated() throws Exception {
        // The editor reads once, and each attempt twice, before the profile is saved.
        for (int read = 0; read < 5; read++) {
            server.answers("GET /1.0/profiles/web", "{}");
        }
        server.answers("GET /1.0/profiles/web", "{\"description\":\"new\"}")
                .refuses("PUT /1.0/profiles/web", 412, "ETag does not match")
                .answers("PUT /1.0/profiles/web", "{}");
        var document =
                ConfigDocuments.of(
                                PROFILE,
                                client,
                                change -> run(change, ConnectionMark.NONE, Consent.NONE))
                        .orElseThrow();

        var saved = ConfigDraft.EMPTY.reload(document).withText("description: new").apply(document);

        assertThat(saved.isChanged()).isFalse();
        assertThat(writes()).hasSize(2).allMatch(write -> write.contains("\"new\""));
    }

    /// Returns the request that the editor makes of a text; of the server's text if it is empty.
    private ConfigChange request(Entity entity, String text) throws Exception {
        var sent = new ArrayList<ConfigChange>();
        var document = ConfigDocuments.of(entity, client, sent::add).orElseThrow();
        var draft = ConfigDraft.EMPTY.reload(document);
        (text.isEmpty() ? draft : draft.withText(text)).apply(document);
        return sent.getFirst();
    }

    private void run(ConfigChange change, ConnectionMark mark, Consent consent) {
        new PlanRunner(client, () -> mark)
                .runOrThrow(Planner.plan(change, PlanFacts.of(incus().image(), "")), consent);
    }

    private void assertRefused(Runnable save, String key, Object... arguments) {
        assertThatThrownBy(save::run)
                .isInstanceOfSatisfying(
                        StepPlan.FailedException.class,
                        refusal ->
                                assertThat(refusal.words()).isEqualTo(Phrase.of(key, arguments)));
        assertThat(writes()).isEmpty();
    }

    private List<String> writes() {
        return server.requests().stream().filter(request -> !request.startsWith("GET")).toList();
    }
}
