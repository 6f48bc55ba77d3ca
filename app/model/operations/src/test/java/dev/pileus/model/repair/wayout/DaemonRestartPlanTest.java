package dev.pileus.model.repair.wayout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.repair.certificates.RenewalScene;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonRestartPlanTest {

    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    @TempDir private Path folder;
    private RenewalScene cluster;

    @BeforeEach
    void createScene() {
        cluster = new RenewalScene(folder);
    }

    @Test
    void statesWhatTheRestartOfAVoterInterrupts() throws IOException {
        cluster.scene.operation("m2", "Creating instance");
        var facts = cluster.restartFacts();

        assertThat(String.join("\n", Briefings.effects(plan(), facts.image())))
                .contains(
                        "The instances keep running",
                        "2 of 3 voters answer",
                        "Running now: Creating instance");
        assertThat(plan().cautions()).isEmpty();
        assertThat(plan().acknowledgement()).isEmpty();
    }

    @Test
    void needsAnAcknowledgementIfTheDatabaseLosesItsMajority() throws IOException {
        cluster.unreached.put("m3", State.SILENT);

        assertThat(said(plan().cautions()))
                .contains("no quorum until the daemon of m2 is back", "1 of 3 voters");
        assertThat(plan().acknowledgement()).isPresent();
    }

    @Test
    void aHungVoterTakesNothingFromTheMajority() throws IOException {
        cluster.unreached.put("m2", State.ACCEPTS);

        assertThat(plan().obstacles()).isEmpty();
        assertThat(plan().acknowledgement()).isEmpty();
        assertThat(plan().subtitle().in(ENGLISH)).contains("is killed");
    }

    @Test
    void warnsOfAWaitingUpdate() throws IOException {
        cluster.host.add("pending /usr/bin/incusd (deleted)");

        assertThat(said(plan().cautions())).contains("updates the daemon of m2");
    }

    @Test
    void leavesAStoppedDaemonToTheDiagnosis() throws IOException {
        cluster.host.remove("pid 77");

        assertThat(said(plan().obstacles())).contains("does not run", "Diagnose");
    }

    @Test
    void isRefusedWithoutHostAccess() throws IOException {
        cluster.host.clear();

        assertThat(said(plan().obstacles()))
                .contains("needs access to the host of m2", "pileus maintain hosts");
    }

    private DaemonRestartPlan plan() throws IOException {
        return RenewalScene.RESTART.draft(cluster.restartFacts());
    }

    private static String said(List<Remark> remarks) {
        return remarks.stream()
                .map(remark -> remark.sentences().in(ENGLISH))
                .collect(Collectors.joining(" "));
    }
}
