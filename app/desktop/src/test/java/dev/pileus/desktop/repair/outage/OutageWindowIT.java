package dev.pileus.desktop.repair.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.Endpoint;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.change.PlanService;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.history.ClusterHistory;
import dev.pileus.desktop.map.MapView;
import dev.pileus.desktop.map.NotedActions;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The window during an outage, with a diagnosis of prepared evidence.
@ExtendWith(Desktop.class)
class OutageWindowIT {
    private static final String HOST =
            """
            pileus:time %1$d
            pileus:directory /var/lib/incus
            pileus:product INCUS
            pileus:unit Id=incus.service
            pileus:unit InvocationID=new
            pileus:journal {"__REALTIME_TIMESTAMP":"%1$d000000","_SYSTEMD_INVOCATION_ID":"old","MESSAGE":"Error: no space left on device"}
            pileus:journal {"__REALTIME_TIMESTAMP":"%1$d000000","_SYSTEMD_INVOCATION_ID":"new","MESSAGE":"Received signal: terminated"}
            """
                    .formatted(SampleCluster.SILENT_SINCE.getEpochSecond());
    private static final ClusterImage DOWN =
            SampleCluster.interrupted(
                    new Link.Interrupted(
                            new Trouble.NoLeader("no leader"), SampleCluster.SILENT_SINCE));

    private final Lifetime lifetime = new Lifetime();
    private final BlockingQueue<ClusterDiagnosis> answers = new LinkedBlockingQueue<>();
    private final AtomicInteger asked = new AtomicInteger();
    @TempDir private Path directory;
    private SampleConsole console;

    @BeforeEach
    void open() throws IOException {
        console = SampleConsole.usual(directory);
        var services = ConnectServices.in(directory, Desktop.CLOCK);
        var saved =
                new SavedConnection(
                        "east",
                        List.of(new Endpoint.Unix(directory.resolve("none"))),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        var connection = ((Opening.Opened) services.connector().openUnanswered(saved)).cluster();
        lifetime.atEnd(connection::close);
        Desktop.act(() ->
                wire(
                        new Sources(
                                connection,
                                "",
                                services.book(),
                                services.connector(),
                                Desktop.CLOCK)));
    }

    private void wire(Sources sources) {
        var shell = console.shell();
        var tasks = new Tasks();
        var plans =
                new PlanService(
                        shell,
                        console.cluster(),
                        console.activity(),
                        tasks,
                        sources,
                        () -> {},
                        lifetime);
        var context =
                new ClusterContext(
                        shell, console.cluster(), sources.connection(), plans, tasks, "", lifetime);
        var map = new MapView(shell, console.cluster(), new NotedActions());
        var wiring =
                new OutageWiring(
                        context,
                        map,
                        new ClusterHistory(shell, tasks, lifetime),
                        _ -> {},
                        (_, progress) -> {
                            progress.accept(ClusterDiagnosis.of(evidence(), false));
                            asked.incrementAndGet();
                            return answers.take();
                        });
        shell.views().add(map.view(), lifetime);
        wiring.offer();
        wiring.watch();
    }

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
        console.close();
    }

    @Test
    void explainsAnOutageUntilItEnds() {
        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node6")));
        console.awaitClickable("#inspector-why");
        console.photograph("outage-before");
        Desktop.act(console.shell().selection()::clear);
        assertThat(asked).hasValue(0);

        console.show(DOWN);
        console.awaitSaid("The daemon has stopped");
        assertThat(console.shows("#outage-main")).as("a way out of a partial diagnosis").isFalse();
        answers.add(ClusterDiagnosis.of(evidence(), true));
        console.awaitSaid("Bring node3 back…");
        assertThat(console.says("the cluster cannot be read")).isFalse();
        inspect("outage-map", "#outage-banner");

        console.click("#outage-others");
        inspect("outage-ways", "#diagnosis");
        assertThat(console.saidIn("#diagnosis"))
                .containsSubsequence("Bring node3 back…", "Repair the database…");
        console.click("#diagnosis-of-node3");
        assertThat(console.shows("#diagnosis-log")).isFalse();
        assertThat(console.shows("#diagnosis-command")).isFalse();
        inspect("outage-cause", "#diagnosis");
        console.click("#diagnosis-command-toggle");
        assertThat(console.shows("#diagnosis-command")).isTrue();
        console.click("#diagnosis-log-toggle");
        console.photograph("outage-log");
        assertThat(String.join("\n", console.saidIn("#diagnosis-log")))
                .containsSubsequence(
                        "earlier start", "no space left", "latest start", "Received signal");

        var button = console.node("#diagnosis-way-0");
        int before = asked.get();
        console.click("#diagnosis-again");
        await().until(() -> asked.get() > before);
        Desktop.settle();
        assertThat(console.node("#diagnosis-way-0")).as("kept while asking").isSameAs(button);
        console.click("#diagnosis-close");

        console.click("#nav-members");
        console.awaitSaid("the cluster cannot be read");
        console.click("#nav-map");
        console.show(SampleCluster.image());
        assertThat(console.shows("#outage-banner")).isFalse();
        assertThat(console.shows("#map-date")).isFalse();
    }

    @Test
    void offersNoRepairOfTheDatabaseWhileAskingOrWhileItWorks() {
        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node6")));
        console.click("#inspector-why");
        console.awaitSaid("The host does not answer");
        assertThat(console.says("Ways out")).isFalse();
        assertThat(console.shows("#diagnosis-repair")).isFalse();

        answers.add(ClusterDiagnosis.of(evidence(Roster.Source.CLUSTER), true));
        console.awaitSaid("Bring node3 back…");
        assertThat(console.shows("#diagnosis-repair")).isFalse();
    }

    @Test
    void advisesStartingTheMembersWhereNoHostCanBeAsked() {
        var asked = evidence();
        var portsOnly =
                asked.members().stream()
                        .map(member ->
                                MemberReading.unasked(member.member(), asked.roster())
                                        .with(port(PortReading.State.SILENT))
                                        .completed())
                        .toList();
        console.show(DOWN);
        answers.add(
                ClusterDiagnosis.of(
                        new ClusterEvidence(
                                asked.roster(), portsOnly, Optional.empty(), SampleCluster.NOW),
                        true));
        console.awaitClickable("#outage-others");

        console.click("#outage-others");

        assertThat(String.join("\n", console.saidIn("#diagnosis")))
                .containsSubsequence("First try to bring the members back", "Repair the database…");
    }

    private void inspect(String name, String selector) {
        console.photograph(name);
        console.assertNothingCut(selector);
        Desktop.act(() -> console.shell().speak(Language.JAPANESE));
        console.resize(1280, 720);
        console.photograph(name + "-ja");
        console.assertNothingCut(selector);
        Desktop.act(() -> console.shell().speak(Language.ENGLISH));
        console.resize(1440, 900);
    }

    /// Of the three voters, node3 has no daemon and node5 is off.
    private static ClusterEvidence evidence() {
        return evidence(Roster.Source.HISTORY);
    }

    private static ClusterEvidence evidence(Roster.Source source) {
        var members = DatabaseMember.of(SampleCluster.image(), RaftMembers.UNKNOWN);
        var roster = Roster.of(source, SampleCluster.SILENT_SINCE, members);
        var readings =
                members.stream()
                        .map(member -> read(MemberReading.unasked(member, roster)).completed())
                        .toList();
        return new ClusterEvidence(roster, readings, Optional.empty(), SampleCluster.NOW);
    }

    private static MemberReading read(MemberReading member) {
        return switch (member.name()) {
            case "node3" ->
                    member.with(port(PortReading.State.CLOSED))
                            .with(new HostState(HOST + "\n='cluster.https_address10.0.0.3:8443"));
            case "node5", "node6" ->
                    member.with(port(PortReading.State.SILENT))
                            .with(
                                    new HostReading.Unread(
                                            HostReading.Reach.SILENT,
                                            Phrase.verbatim("ssh: timed out")));
            default -> member.with(port(PortReading.State.ANSWERS));
        };
    }

    private static PortReading port(PortReading.State state) {
        return new PortReading(state, Optional.empty(), "");
    }
}
