package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Product;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.FakeTimer;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.change.readback.ServerChange;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.members.CephRemovalPlan;
import dev.pileus.model.members.RemovalPlan;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A step whose answer is lost may have taken effect, so its plan must not claim the opposite.
class LostAnswersTest {
    private static final String UNKNOWN = "plan.unanswered";
    private static final String REMOVAL = "DELETE /1.0/cluster/members/m4";
    private static final String STATE = "POST /1.0/cluster/members/m4/state";

    private static final String WAIT = "/1.0/operations/op/wait";
    private static final String RUNNING = "{\"id\":\"op\",\"status_code\":103}";

    private Script server;

    @BeforeEach
    void start() throws Exception {
        server = Script.start().acceptsWork();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aRemovalIsDoneIfTheMemberIsGone() throws Exception {
        server.losesAnswers(REMOVAL, 1);
        lists("m1", "m2", "m3");

        var ending = run(removal());

        assertThat(ending.completed()).as(ending.text()).isTrue();
        assertThat(server.requests()).containsOnlyOnce(REMOVAL);
    }

    @Test
    void aRemovalIsUnknownWhileTheMemberIsListed() throws Exception {
        server.losesAnswers(REMOVAL, 1);
        lists("m1", "m2", "m3", "m4");

        var ending = run(removal());

        assertThat(ending.completed()).isFalse();
        assertThat(ending.text()).contains(UNKNOWN, "members.remove.listed");
    }

    @Test
    void aRemovalIsCompletedIfTheMemberIsGoneButVotesAreMissing() throws Exception {
        server.losesAnswers(REMOVAL, 1);
        lists("m1", "m2");

        var ending = run(removal());

        assertThat(ending.completed()).as(ending.text()).isTrue();
        assertThat(ending.verdict()).contains(ResultReport.Verdict.DIFFERS);
    }

    /// The errors are Incus 7's: after a rename, a second removal, and a death during the reset.
    @ParameterizedTest
    @CsvSource({
        "404, Cluster member not found, m1 m2 m3 renamed",
        "404, Cluster member not found, m1 m2 m3",
        "500, Failed to cleanup the member, m1 m2 m3"
    })
    void aRefusedRemovalIsUnknownIfTheNameIsNotListed(int status, String error, String listed)
            throws Exception {
        server.refuses(REMOVAL, status, error);
        lists(listed.split(" "));

        var ending = run(removal());

        assertThat(ending.completed()).isFalse();
        assertThat(ending.text())
                .contains(UNKNOWN, "members.remove.unlisted", error)
                .doesNotContain("members.remove.failed");
    }

    @ParameterizedTest
    @CsvSource({"404, Cluster member not found", "500, Server is not clustered"})
    void aRefusedRemovalIsUnknownIfTheListCannotBeRead(int status, String error) {
        server.refuses(REMOVAL, status, error)
                .refuses("GET /1.0/cluster/members", 503, "no leader");

        assertThat(run(removal()).text())
                .contains(UNKNOWN, "members.remove.unread", error)
                .doesNotContain("members.remove.failed");
    }

    @Test
    void aRemovalIsUnknownIfTheClusterCannotBeRead() {
        server.losesAnswers(REMOVAL, 1).refuses("GET /1.0/cluster", 503, "no leader");

        var ending = run(removal());

        assertThat(ending.completed()).isFalse();
        assertThat(ending.text()).contains(UNKNOWN).doesNotContain("members.remove.failed");
    }

    @Test
    void aRefusedRemovalHasFailedIfTheMemberIsListed() throws Exception {
        server.refuses(REMOVAL, 500, "Node still has the following instances: web");
        lists("m1", "m2", "m3", "m4");

        assertThat(run(removal()).text()).contains("members.remove.failed").doesNotContain(UNKNOWN);
    }

    @Test
    void aStepIsUnknownIfItsOperationIsForgotten() {
        server.begins(STATE, RUNNING).refuses(WAIT, 404, "Operation not found");
        server.refuses("/1.0/operations/op", 404, "Operation not found");

        assertThat(run(evacuation(() -> {})).text()).contains(UNKNOWN, "plan.forgotten");
    }

    @Test
    void aStepIsUnknownIfItsOperationOutlastsTheLimit() {
        server.begins(STATE, RUNNING).answers(WAIT, RUNNING);

        assertThat(run(evacuation(() -> {})).text()).contains(UNKNOWN, "plan.slow");
    }

    @Test
    void aStepIsUnknownIfTheServerStopsDuringItsOperation() {
        server.begins(STATE, RUNNING);

        assertThat(run(evacuation(server::close)).text()).contains(UNKNOWN);
    }

    @Test
    void aStepThatReachedNoServerHasFailed() {
        try (var client = server.client()) {
            server.close();

            assertThat(PlanEnding.of(client, evacuation(() -> {})).text())
                    .contains("sample.failed")
                    .doesNotContain(UNKNOWN);
        }
    }

    private PlanEnding run(StepPlan plan) {
        try (var client = server.client()) {
            return PlanEnding.of(new FakeTimer().runner(client), plan);
        }
    }

    private void lists(String... names) throws Exception {
        var image = Scene.of(Software.INCUS_NEWEST, names).image();
        var members = image.members().stream().map(MemberImage::member).toList();
        server.answers("GET /1.0/cluster", "{\"enabled\":true}")
                .answers("GET /1.0/cluster/members", Json.mapper().writeValueAsString(members));
    }

    private static RemovalPlan removal() {
        return RemovalPlan.of(
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4").image(),
                "m4",
                Optional.of(Map.of()),
                new StockCommands(Product.INCUS, ""),
                new CephRemovalPlan.None());
    }

    /// Returns a plan whose only step starts an operation, calls `accepted`, and waits.
    private static Sample evacuation(Runnable accepted) {
        return new Sample(context -> {
            var operation = context.server().members().evacuate("m4", "");
            accepted.run();
            context.finish(operation, Duration.ZERO);
        });
    }

    private record Sample(Task requests) implements StepPlan {
        @Override
        public String key() {
            return "sample.";
        }

        @Override
        public List<Object> arguments() {
            return List.of();
        }

        @Override
        public List<Step> steps() {
            return List.of(
                    new Step(
                            "m4",
                            Phrase.verbatim(""),
                            Phrase.verbatim(""),
                            "",
                            new Change(requests)));
        }
    }

    private record Change(Task requests) implements Task, ServerChange {
        @Override
        public void run(StepContext context) {
            requests.run(context);
        }
    }
}
