package dev.pileus.model.members;

import static dev.pileus.model.change.PlanCase.planning;
import static dev.pileus.model.change.SampleImages.incus;
import static dev.pileus.model.change.SampleImages.lxd;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberUpdate;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MemberRequestTest {
    private static final MemberUpdate PLAIN =
            new MemberUpdate(List.of(), "default", "", Map.of("user.old", "1"), List.of("default"));
    private static final MemberRequest EDIT =
            new MemberRequest.Edit(
                    List.of(
                            new MemberEdit.Change(
                                    "m2",
                                    PLAIN,
                                    new MemberUpdate(
                                            List.of("ovn-chassis"),
                                            "default",
                                            "top shelf",
                                            Map.of("user.new", "2"),
                                            List.of("default")))));
    private static final String EDITED =
            "roles + ovn-chassis · description “top shelf” · user.new=2 · user.old=";

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(
                                new MemberRequest.SetDomain(List.of("m1", "m2"), "a"),
                                incus().member("m1", "failure_domain", "a").image())
                        .steps("m2 | failure domain default → a")
                        .commands("incus cluster set m2 -p failure_domain=a")
                        .result("Changed m2: failure domain default → a."),
                planning(new MemberRequest.SetDomain(List.of("m1", "m2"), "a"), lxd().image())
                        .steps("m1 | failure domain default → a", "m2 | failure domain default → a")
                        .commands("lxc cluster edit m1", "lxc cluster edit m2")
                        .result("Changed m1, m2: failure domain default → a."),
                planning(
                                new MemberRequest.AddToGroup(List.of("m2"), "gpu", "edge"),
                                incus().groups("m2", "default", "edge").image())
                        .steps("m2 | groups + gpu − edge")
                        .commands(
                                "incus cluster group add m2 gpu",
                                "incus cluster group remove m2 edge")
                        .result("Changed m2: groups + gpu − edge."),
                planning(new MemberRequest.AddToGroup(List.of("m2"), "gpu", ""), lxd().image())
                        .steps("m2 | groups + gpu")
                        .commands("lxc cluster group assign m2 default,gpu")
                        .result("Changed m2: groups + gpu."),
                planning(
                                new MemberRequest.AddToGroup(List.of("m2"), "gpu", "default"),
                                incus().image())
                        .steps("m2 | groups + gpu − default")
                        .commands("incus cluster group assign m2 gpu")
                        .result("Changed m2: groups + gpu − default."),
                planning(EDIT, incus().image())
                        .steps("m2 | " + EDITED)
                        .commands(
                                "incus cluster set m2 -p 'description=top shelf'",
                                "incus cluster role add m2 ovn-chassis",
                                "incus cluster set m2 user.new=2",
                                "incus cluster set m2 user.old=")
                        .result("Changed m2: " + EDITED + "."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }

    @Test
    void plansNothingForMembersThatAreAsWanted() {
        var request = new MemberRequest.SetDomain(List.of("m1"), "default");

        assertThat(Planner.plan(request, PlanFacts.of(incus().image(), "")).isEmpty()).isTrue();
    }

    @Test
    void anUndoSaysThatItWasOneAndWhatItChanged() {
        var image = incus().image();
        var edit = new MemberRequest.SetDomain(List.of("m2"), "a").draft(PlanFacts.of(image, ""));
        var undo = (StepPlan) edit.followUp().orElseThrow().change().apply(image);
        var remarks = List.of(new Remark(Tone.OK, undo.text("done")));
        var done = new Outcome(true, remarks, Map.of(), undo.followUp());

        assertThat(PlanCase.ENGLISH.text(done.asUndo().summary()))
                .isEqualTo("Undone. Changed m2: failure domain a → default.");
        assertThat(done.followUp()).isEmpty();
        assertThat(Outcome.failed(remarks).asUndo().remarks()).isEqualTo(remarks);
    }
}
