package dev.pileus.model.definitions;

import static dev.pileus.model.resources.SampleKind.LIST;
import static dev.pileus.model.resources.SampleKind.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.cluster.live.ApiObservers;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.history.EventNames;
import dev.pileus.model.resources.ResourceLists;
import dev.pileus.model.resources.SampleKind;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.model.text.Phrase;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CollectionKindTest {
    private static final SampleKind KIND = new SampleKind();
    private static final ConfigUpdate NEW = new ConfigUpdate("new", Map.of());
    private static final String OLD = "{\"name\":\"web\",\"description\":\"old\",\"used_by\":[]}";
    private static final PlanRequest CREATE = new ResourceRequest.Create(WEB, NEW);
    private static final PlanRequest EDIT = new ResourceRequest.Edit(WEB, NEW, "");
    private static final PlanRequest DELETE = DefinitionChange.deletion(WEB);

    private final ClusterImage unlisted =
            Scene.of(Software.INCUS_NEWEST, "m1").extension("sample").image();
    private final ClusterImage listed = SampleKind.listed(unlisted, "old");
    private Script script;
    private ServerClient client;

    @BeforeEach
    void start() throws Exception {
        script = Script.start();
        client = script.client();
    }

    @AfterEach
    void stop() {
        client.close();
        script.close();
    }

    @Test
    void keepsTheLastListWithADoubtWhileItCannotBeRead() {
        script.answers(LIST, "[" + OLD + "]").refuses(LIST, 500, "locked").answers(LIST, "[]");
        assertThat(ApiObservers.ALL).hasAtLeastOneElementOfType(ResourceLists.Observer.class);
        assertThat(KIND.doubt(unlisted)).containsInstanceOf(Doubt.Pending.class);
        var failed = observe(observe(unlisted));
        assertThat(KIND.find(WEB, failed)).isPresent();
        assertThat(KIND.doubt(failed)).containsInstanceOf(Doubt.Unread.class);
        assertThat(Planner.plan(DELETE, PlanFacts.of(failed, "")).obstacles()).hasSize(1);
        var emptied = observe(failed);
        assertThat(KIND.in(emptied)).isEmpty();
        assertThat(KIND.doubt(emptied)).isEmpty();
    }

    @Test
    void asksNoServerThatLacksTheExtension() {
        var image = observe(Scene.of(Software.INCUS_NEWEST, "m1").image());
        assertThat(script.requests()).noneMatch(request -> request.contains(LIST));
        assertThat(KIND.doubt(image)).isEmpty();
        assertThat(Planner.plan(CREATE, PlanFacts.of(image, "")).obstacles()).hasSize(1);
    }

    @Test
    void refusesATakenNameAUsedResourceAndAnotherKind() {
        assertThat(Planner.plan(CREATE, PlanFacts.of(listed, "")).obstacles()).hasSize(1);
        assertThat(
                        Planner.plan(
                                        DELETE,
                                        PlanFacts.of(
                                                SampleKind.listed(unlisted, "", "/1.0/instances/a"),
                                                ""))
                                .obstacles())
                .hasSize(1);
        assertThatThrownBy(() -> new ResourceRequest.Delete(List.of(new Entity.Project("web"))))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new ResourceRequest.Create(WEB, WEB))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void creationAndDeletionUndoEachOther() {
        var read = "GET " + LIST + "/web";
        script.answers(LIST, "{}")
                .answers(LIST + "/web", "{}")
                .answers(read, OLD.replace("old", "new"))
                .refuses(read, 404, "not found")
                .answers(read, OLD);
        var restored =
                undo(undo(run(Planner.plan(CREATE, PlanFacts.of(unlisted, ""))), listed), unlisted);
        assertThat(restored.isDone()).isTrue();
        assertThat(script.requests())
                .filteredOn(one -> !one.equals(read))
                .satisfiesExactly(
                        one ->
                                assertThat(one)
                                        .contains("POST " + LIST + " ", "\"name\":\"web\"", "new"),
                        one -> assertThat(one).isEqualTo("DELETE " + LIST + "/web"),
                        one -> assertThat(one).contains("POST " + LIST + " ", "old"));
    }

    @Test
    void undoesAnEdit() {
        script.answers(LIST + "/web", OLD).answers(LIST + "/web", OLD.replace("old", "new"));
        undo(run(Planner.plan(EDIT, PlanFacts.of(listed, ""))), SampleKind.listed(unlisted, "new"));
        assertThat(script.requests())
                .filteredOn(one -> one.startsWith("PUT"))
                .satisfiesExactly(
                        one -> assertThat(one).contains("new"),
                        one -> assertThat(one).contains("old"));
    }

    @Test
    void overwritesNoConcurrentEdit() {
        script.answers(LIST + "/web", OLD.replace("old", "theirs"));
        assertThat(run(Planner.plan(EDIT, PlanFacts.of(listed, ""))).isDone()).isFalse();
        assertThat(script.requests()).isNotEmpty().allMatch(one -> one.startsWith("GET"));
    }

    private ClusterImage observe(ClusterImage image) {
        return image.withObservation(
                new ResourceLists.Observer().observe(client, image, InstantSource.system()));
    }

    private Outcome undo(Outcome outcome, ClusterImage image) {
        return run(outcome.followUp().orElseThrow().change().apply(image));
    }

    private Outcome run(PlannedChange plan) {
        return new PlanRunner(client, () -> ConnectionMark.NONE)
                .run(
                        plan,
                        Consent.to(plan),
                        new PlannedChange.Progress() {
                            @Override
                            public void tell(Phrase what, double share) {}

                            @Override
                            public void tell(Object row, PlanSheet.State state) {}
                        });
    }

    @Test
    void namesItsEventsWithoutAnEntryInTheHistory() {
        assertThat(EventNames.action("network-sample-created"))
                .isEqualTo(
                        Phrase.of(
                                "activity.verb.created",
                                Phrase.of("activity.noun.network-sample")));
    }
}
