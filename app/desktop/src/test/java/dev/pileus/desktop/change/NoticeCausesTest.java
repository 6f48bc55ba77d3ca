package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DiskReview;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.resources.edits.ResourceDeletion;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoticeCausesTest {
    private static final StockCommands COMMANDS =
            new StockCommands(SampleCluster.image().server().product(), "");

    private final WindowNotice notice = WindowNotice.of(Tone.DANGER, Phrase.verbatim("Act"));
    private final List<WindowNotice> notices = new ArrayList<>(List.of(notice));
    private final NoticeCauses causes = new NoticeCauses(notices);

    @Test
    void aRequestToRemoveMembersLeavesWithTheLastOfThem() {
        causes.untilRemoved(notice, List.of("node2", "node3"));
        causes.observe(ClusterImage.nothing());
        causes.observe(SampleCluster.without("node2"));
        assertThat(notices).containsExactly(notice);

        causes.observe(SampleCluster.without("node3"));
        assertThat(notices).isEmpty();
    }

    @Test
    void thatTheHostsAreOffIsWithdrawnWhenTheClusterAnswersAgain() {
        var byHand = WindowNotice.of(Tone.CAUTION, Phrase.verbatim("Power them off"));
        notices.add(byHand);
        causes.untilStartup(notice, true);
        causes.untilStartup(byHand, false);
        var lost = new Link.Interrupted(new Trouble.NoAnswer("no answer"), SampleCluster.NOW);
        causes.observe(SampleCluster.image());
        causes.observe(SampleCluster.interrupted(lost));
        assertThat(notices).containsExactly(notice, byHand);

        causes.observe(SampleCluster.image());
        assertThat(notices).containsExactly(byHand);
    }

    @Test
    void aFailureLeavesOnlyWhenTheSameChangeSucceeds() {
        causes.untilSuccess(notice, revocation("m4"));
        causes.succeeded(revocation("m5"));
        assertThat(notices).containsExactly(notice);

        causes.succeeded(revocation("m4"));
        assertThat(notices).isEmpty();
    }

    @Test
    void aFailedCreationLeavesWhenItsPoolIsDeletedOrCreatedOtherwise() {
        var deletion =
                ResourceDeletion.ofEntities(
                        List.of(new Entity.StoragePool("fast")),
                        ClusterImage.nothing().definitions(),
                        COMMANDS);
        for (var success : List.of(deletion, creation("fast", "btrfs"))) {
            notices.add(notice);
            causes.untilSuccess(notice, creation("fast", "zfs"));
            causes.succeeded(creation("other", "zfs"));
            assertThat(notices).contains(notice);

            causes.succeeded(success);
            assertThat(notices).isEmpty();
        }
    }

    @Test
    void theSummaryOfALongErrorKeepsTheCauseAtItsEnd() {
        var error = Phrase.verbatim("Failed to copy: ".repeat(100) + "no space left");
        var outcome =
                Outcome.failed(
                        List.of(new Remark(Tone.DANGER, Phrase.verbatim("Not moved."), error)));

        assertThat(new Messages(Language.ENGLISH, Clock.systemUTC()).text(outcome.summary()))
                .startsWith("Not moved. Failed to copy")
                .endsWith("no space left")
                .hasSizeLessThan(700);
    }

    private static PlannedChange creation(String pool, String driver) {
        return DefinitionPlan.of(
                DefinitionRequest.begun(DefinitionRequest.Kind.POOL, "", pool, driver),
                ClusterImage.nothing(),
                COMMANDS,
                DiskReview.NONE);
    }

    private static PlannedChange revocation(String member) {
        return Planner.plan(
                new RevokeTokenRequest(member), PlanFacts.of(ClusterImage.nothing(), ""));
    }
}
