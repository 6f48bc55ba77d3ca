package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.transfer.OtherCluster;
import dev.pileus.model.transfer.TransferOptions;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import dev.pileus.model.transfer.TransferRequest;
import dev.pileus.trust.ClientCertificates;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Transfers `web` between the saved connections `a` and `b`, with a fault at a chosen moment.
record FaultyTransfer(Path home, Path archives) {
    /// Runs a transfer that must fail, and returns its outcome's text.
    ///
    /// @param fault runs at the first progress report that matches `moment`, and may cancel
    String run(Kind kind, Mode mode, String moment, Consumer<AtomicBoolean> fault)
            throws Exception {
        var outcome = outcome(kind, mode, kind == Kind.MOVE ? "web" : "spare", moment, fault);
        assertThat(outcome.isDone()).as(text(outcome)).isFalse();
        return text(outcome);
    }

    /// Refreshes `b:web`, and returns the outcome's text.
    String refresh(String moment, Runnable fault) throws Exception {
        return text(outcome(Kind.REFRESH, Mode.AUTO, "web", moment, _ -> fault.run()));
    }

    private static String text(Outcome outcome) {
        var messages = new Messages(Language.ENGLISH, Clock.systemUTC());
        return String.join("\n", PlanText.remarks(outcome.remarks(), messages));
    }

    private Outcome outcome(
            Kind kind, Mode mode, String name, String moment, Consumer<AtomicBoolean> fault)
            throws Exception {
        var clock = Clock.systemUTC();
        var messages = new Messages(Language.ENGLISH, clock);
        var book = ConnectionBook.in(home);
        var own = new OwnIdentity(home, new ClientCertificates(clock, new SecureRandom()), "test");
        var connector =
                new Connector(book, () -> new FoundRemotes(List.of(), List.of()), own, clock);
        var happened = new AtomicBoolean();
        var cancelled = new AtomicBoolean();
        var firstSeen = new LinkedHashMap<String, Instant>();
        var progress =
                new PlannedChange.Progress() {
                    @Override
                    public void tell(Phrase what, double share) {
                        var report = messages.text(what);
                        firstSeen.putIfAbsent(report, clock.instant());
                        if (Pattern.compile(moment).matcher(report).find()
                                && !happened.getAndSet(true)) {
                            fault.accept(cancelled);
                        }
                    }

                    @Override
                    public void tell(Object row, PlanSheet.State state) {}

                    @Override
                    public boolean isStopped() {
                        return cancelled.get();
                    }
                };
        try (var source =
                ((Opening.Opened) connector.open(book.named("a").orElseThrow())).cluster()) {
            var sources = new Sources(source, "", book, connector, clock);
            var image =
                    FreshImage.read(
                            source.api(), EnumSet.allOf(Part.class), Duration.ofSeconds(15), clock);
            var options =
                    new TransferOptions(
                            kind, mode, new ImportTarget("default", name, "", ""), archives);
            var request =
                    new TransferRequest(
                            new InstanceKey("default", "web"),
                            OtherCluster.identify("b", sources),
                            options);
            var plan = Planner.plan(request, Planner.read(request, sources, image));
            var outcome = PlanRunner.of(source).run(plan, Consent.to(plan), progress);
            assertThat(happened)
                    .as("\"%s\" among the reports of %s: %s", moment, mode, firstSeen)
                    .isTrue();
            return outcome;
        }
    }
}
