package dev.pileus.cli.cloud;

import dev.pileus.cli.base.Dialogue;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.FakeHost;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/// A terminal with scripted answers, on a computer whose search has found some servers and ended.
final class FakeTerminal {
    final List<String> addedAddresses = new CopyOnWriteArrayList<>();

    /// The servers that wait in `cloud join`.
    final List<FakeHost> waiting = new CopyOnWriteArrayList<>();

    private final StringWriter output = new StringWriter();
    private final PrintWriter out = new PrintWriter(output);

    Report report() {
        return new Report(out);
    }

    Dialogue typing(String... lines) {
        return new Dialogue(
                new BufferedReader(new StringReader(String.join("\n", lines) + "\n")), out);
    }

    /// Returns a dialogue that runs an action at the moment at which "again" is typed.
    Dialogue typing(Runnable beforeAgain, String... lines) {
        var answers = String.join("\n", lines).lines().iterator();
        return new Dialogue(
                new BufferedReader(Reader.nullReader()) {
                    @Override
                    public String readLine() {
                        var line = answers.next();
                        if (line.equals("again")) {
                            beforeAgain.run();
                        }
                        return line;
                    }
                },
                out);
    }

    String output() {
        return output.toString();
    }

    /// @param folder for the initiator's records
    SetupContext context(FakeHost initiator, Path folder, FakeHost... found) {
        waiting.clear();
        waiting.addAll(List.of(found));
        var pending = new PendingAddition(folder.resolve("adding"));
        return new SetupContext(
                new Initiator(initiator, initiator.inspect(), _ -> initiator, pending),
                new SessionOptions(),
                settings -> new EndedLookup(settings.passphrase().text()),
                () -> UUID.randomUUID().toString(),
                InstantSource.fixed(FakeHost.NOW));
    }

    private final class EndedLookup implements Lookup {
        private final String passphrase;

        EndedLookup(String passphrase) {
            this.passphrase = passphrase;
        }

        @Override
        public String passphrase() {
            return passphrase;
        }

        @Override
        public Instant expires() {
            return FakeHost.NOW;
        }

        @Override
        public List<String> interfaces() {
            return List.of("eth0");
        }

        @Override
        public Optional<Notice> ended() {
            return Optional.of(Notice.info("session.end.time"));
        }

        @Override
        public List<Candidate> candidates() {
            return waiting.stream()
                    .map(one ->
                            new Candidate(
                                    one.name,
                                    one.address,
                                    "1.0",
                                    Optional.of(one),
                                    Optional.empty()))
                    .toList();
        }

        @Override
        public void add(String address) {
            addedAddresses.add(address);
        }

        @Override
        public void close() {
            // there are no connections
        }
    }
}
