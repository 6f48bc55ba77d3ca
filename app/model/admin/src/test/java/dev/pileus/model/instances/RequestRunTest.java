package dev.pileus.model.instances;

import static dev.pileus.model.change.SampleImages.incus;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.ImageChange;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs plans against a scripted server, for answers that real ones cannot be made to give.
class RequestRunTest {
    private static final String VOLUMES = "/1.0/storage-pools/fast/volumes/custom";
    private static final String DATA = VOLUMES + "/data";
    private static final String DELETE_ORIGINAL = "DELETE " + DATA + "@m1";
    private static final String DELETE_COPY = "DELETE " + DATA + "@m2";
    private static final String BOTH =
            "[{\"name\":\"data\",\"location\":\"m1\"},{\"name\":\"data\",\"location\":\"m2\"}]";
    private static final String SNAPSHOT = "[{\"name\":\"data/s1\"}]";
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final PlanRequest MOVE =
            new VolumeRequest.Move(new Entity.Volume("fast", "default", "data", "m1"), "m2");

    private final Script server = Script.start();
    private boolean cancelsDuringCopy;
    private boolean cancelsDuringStop;
    private ClusterImage planned = incus().stopped("m1", "web").image();

    RequestRunTest() throws Exception {}

    @AfterEach
    void close() {
        server.close();
    }

    private static String operation(String id, int status, String error) {
        return "{\"id\":\"%s\",\"status_code\":%d,\"err\":\"%s\"}".formatted(id, status, error);
    }

    /// Scripts a successful copy, and what the server lists afterwards.
    private Script copied(String volumes, String ofOriginal, String ofCopy) {
        return server.answers("GET /1.0", "{}")
                .answers("GET " + DATA + "@m1", "{}")
                .answers("GET " + DATA + "/backups@m1", "[]")
                .begins("POST " + VOLUMES + "@m2", operation("copy", StatusCode.RUNNING, ""))
                .answers("/1.0/operations/copy/wait", operation("copy", StatusCode.SUCCESS, ""))
                .answers("GET " + VOLUMES, volumes)
                .answers("GET " + DATA + "/snapshots@m1", ofOriginal)
                .answers("GET " + DATA + "/snapshots@m2", ofCopy)
                .answers(DELETE_COPY, "{}");
    }

    @Test
    void aMoveDeletesTheOriginalOnceTheCopyIsVerified() {
        copied(BOTH, SNAPSHOT, SNAPSHOT)
                .answers(DELETE_ORIGINAL, "{}")
                .answers("GET " + VOLUMES, "[{\"name\":\"data\",\"location\":\"m2\"}]");

        assertThat(run(MOVE)).isEqualTo("Moved “data” to m2.");
        assertThat(deletions()).containsExactly(DELETE_ORIGINAL);
    }

    @Test
    void aMoveKeepsTheCopyWhenTheDeletionFailsInTheBackground() {
        copied(BOTH, SNAPSHOT, SNAPSHOT)
                .begins(DELETE_ORIGINAL, operation("delete", StatusCode.RUNNING, ""))
                .answers(
                        "/1.0/operations/delete/wait",
                        operation("delete", StatusCode.FAILURE, "dataset is busy"));

        assertThat(run(MOVE))
                .startsWith("The copy of “data” on m2 is complete")
                .endsWith("dataset is busy");
        assertThat(deletions()).containsExactly(DELETE_ORIGINAL);
    }

    @Test
    void aMoveTakesTheCopyBackWhenTheOriginalIsInUse() {
        copied(BOTH, SNAPSHOT, SNAPSHOT).refuses(DELETE_ORIGINAL, 400, "still in use");

        assertThat(run(MOVE)).endsWith("still in use");
        assertThat(deletions()).containsExactly(DELETE_ORIGINAL, DELETE_COPY);
    }

    @Test
    void aMoveKeepsTheCopyWhenARefusedDeletionHasCostSnapshots() {
        copied(BOTH, SNAPSHOT, SNAPSHOT)
                .answers("GET " + DATA + "/snapshots@m1", "[]")
                .refuses(DELETE_ORIGINAL, 400, "busy");

        assertThat(run(MOVE)).startsWith("The copy of “data” on m2 is complete");
        assertThat(deletions()).containsExactly(DELETE_ORIGINAL);
    }

    @Test
    void aMoveKeepsTheOriginalWhenTheCopyLacksASnapshot() {
        copied(BOTH, SNAPSHOT, "[]");

        assertThat(run(MOVE)).contains("could not be verified");
        assertThat(deletions()).isEmpty();
    }

    @Test
    void aMoveKeepsTheOriginalWhenTheCopyIsNotListed() {
        copied("[{\"name\":\"data\",\"location\":\"m1\"}]", "[]", "[]");

        assertThat(run(MOVE)).contains("could not be verified");
        assertThat(deletions()).isEmpty();
    }

    @Test
    void deletesAVolumeOrItsSnapshotOnlyOnItsOwnMember() {
        var volume = new Entity.Volume("fast", "default", "data", "m1");
        copied(BOTH, SNAPSHOT, SNAPSHOT);

        run(new VolumeRequest.DeleteSnapshot(volume, "s1"));
        run(new VolumeRequest.Delete(volume));

        assertThat(deletions())
                .containsExactly("DELETE " + DATA + "/snapshots/s1@m1", DELETE_ORIGINAL);
    }

    @Test
    void aCancelledCopyIsDeleted() {
        copied(BOTH, SNAPSHOT, SNAPSHOT);
        cancelsDuringCopy = true;

        assertThat(run(MOVE)).endsWith(PlanCase.ENGLISH.text("plan.stopped"));
        assertThat(deletions()).containsExactly(DELETE_COPY);
    }

    @Test
    void aCancelledCopyStaysWhenTheOriginalIsGone() {
        copied("[{\"name\":\"data\",\"location\":\"m2\"}]", "[]", "[]");
        cancelsDuringCopy = true;

        assertThat(run(MOVE)).contains("was not deleted");
        assertThat(deletions()).isEmpty();
    }

    @Test
    void aDeletionDoesNotStopAnInstanceThatStartedAfterThePlan() {
        runningWeb().refuses("DELETE /1.0/instances/web", 400, "Instance is running");

        assertThat(run(new InstanceRequest.Delete(List.of(WEB)))).contains("Instance is running");
        assertThat(hasSent("PUT")).isFalse();
    }

    @Test
    void aDeletionThatIsCancelledDuringTheStopKeepsTheInstance() {
        planned = incus().running("m1", "web").image();
        cancelsDuringStop = true;
        var stopped = operation("stop", StatusCode.SUCCESS, "");
        runningWeb()
                .begins("/1.0/instances/web/state", stopped)
                .answers("/1.0/operations/stop/wait", stopped);

        assertThat(run(new InstanceRequest.Delete(List.of(WEB))))
                .contains(PlanCase.ENGLISH.text(Phrase.of("instances.delete.leftStopped", "web")));
        assertThat(deletions()).isEmpty();
    }

    private Script runningWeb() {
        return server.answers(
                "GET /1.0/instances/web",
                Json.mapper().writeValueAsString(Guest.running("web").instance()));
    }

    static Stream<PlanRequest> touchingDependentVolumes() {
        return Stream.of(
                new InstanceRequest.Delete(List.of(WEB)),
                new InstanceRequest.Revert(WEB, "s1"),
                new InstanceRequest.DeleteSnapshot(WEB, "s1"));
    }

    @ParameterizedTest
    @MethodSource("touchingDependentVolumes")
    void leavesADependentVolumeThatThePlanDidNotShow(PlanRequest request) {
        var now =
                Guest.stopped("web")
                        .device("a", "type=disk", "pool=fast", "source=data", "dependent=true");
        server.answers("/1.0/instances/web", Json.mapper().writeValueAsString(now.instance()));

        assertThat(run(request)).contains("did not show: fast/data");
        assertThat(server.requests()).allMatch(one -> one.startsWith("GET /1.0/instances/web"));
    }

    @Test
    void anAliasHasTheTypeOfItsImage() {
        server.answers("/1.0/images/ab12", "{\"type\":\"virtual-machine\"}")
                .answers("/1.0/images/aliases", "{}");

        run(new ImageChange.AddAlias(new Entity.Image("default", "ab12"), "vm"));

        assertThat(server.requests())
                .filteredOn(one -> one.startsWith("POST"))
                .singleElement()
                .asString()
                .contains("\"type\":\"virtual-machine\"");
    }

    @Test
    void aFailureNamesTheReasonApartFromTheRequest() {
        server.refuses("/1.0/profiles", 409, "The profile already exists");

        var outcome = outcome(new DefinitionChange.CreateProfile("default", "web", ""));

        var detail = outcome.remarks().getFirst().detail();
        assertThat(PlanCase.ENGLISH.text(outcome.summary()))
                .endsWith(". The profile already exists");
        assertThat(PlanCase.ENGLISH.text(detail)).startsWith("The profile already exists (POST ");
        assertThat(ErrorTexts.request(detail))
                .matches("POST /1.0/profiles.* · https://127.0.0.1:\\d+ · 409");
    }

    private boolean hasSent(String method) {
        return server.requests().stream().anyMatch(request -> request.startsWith(method));
    }

    private List<String> deletions() {
        return server.requests().stream().filter(request -> request.startsWith("DELETE")).toList();
    }

    private String run(PlanRequest request) {
        return PlanCase.ENGLISH.text(outcome(request).summary());
    }

    private Outcome outcome(PlanRequest request) {
        var volume = VolumeChange.fresh("default", "data", "", StorageVolume.FILESYSTEM).on("m1");
        var plan = Planner.plan(request, VolumeListing.facts(planned, "fast", List.of(volume)));
        try (var client = server.client()) {
            return new PlanRunner(client, () -> ConnectionMark.NONE)
                    .run(plan, Consent.to(plan), new User());
        }
    }

    private final class User implements PlannedChange.Progress {
        @Override
        public void tell(Phrase what, double share) {
            // not shown
        }

        @Override
        public void tell(Object row, PlanSheet.State state) {
            // not shown
        }

        @Override
        public boolean isStopped() {
            return (cancelsDuringCopy && hasSent("POST")) || (cancelsDuringStop && hasSent("PUT"));
        }
    }
}
