package dev.pileus.model.transfer;

import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.client.migration.MigrationApi.Peer;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Has two servers of one product copy an instance. No request tells whether one reaches the other,
/// so the automatic mode tries, and goes on to the next way only if no connection was made. It
/// skips a way that the target's project forbids.
final class ServerMigration {
    /// The errors of a server that could not connect, or is not allowed to.
    private static final Pattern UNCONNECTED =
            Pattern.compile(
                    "(Unable to|Cannot) connect|waiting for migration control connection|dial tcp|x509:|bad handshake");

    /// Each address that drops packets adds a timeout to the downtime of a move.
    private static final int ADDRESSES = 2;

    private static final Retry POLL = Retry.every(Duration.ofMillis(200));

    /// Gives the servers time to release the original and to remove an unfinished copy.
    private static final Retry CLEAN_UP = POLL.within(Duration.ofSeconds(20));

    private final TransferSurvey survey;
    private final NewInstance definition;
    private final ServerApi source;
    private final ServerApi target;
    private final SendProgress progress;
    private final BooleanSupplier stopped;

    ServerMigration(
            TransferSurvey survey,
            NewInstance definition,
            StepContext context,
            ServerApi target,
            SendProgress progress) {
        this.definition = definition;
        this.survey = survey;
        this.source = context.server();
        this.stopped = context.stopped();
        this.target = target;
        this.progress = progress;
    }

    /// Returns once the operations of both servers have succeeded.
    void run() {
        var reason = Phrase.of("transfer.noAddress");
        for (var mode :
                survey.mode() == Mode.AUTO
                        ? List.of(Mode.PULL, Mode.PUSH, Mode.RELAY)
                        : List.of(survey.mode())) {
            if (mode == Mode.PULL && survey.targetRules().isRestricted()) {
                continue;
            }
            if (mode == Mode.RELAY) {
                relay();
                return;
            }
            var listener = mode == Mode.PULL ? source : target;
            var environment = listener.server().get().environment();
            for (var address : addresses(listener, environment.addresses())) {
                var unconnected =
                        direct(
                                mode,
                                operation ->
                                        new Peer(address, environment.certificate(), operation));
                if (unconnected.isEmpty()) {
                    return;
                }
                reason = unconnected.get();
            }
        }
        throw new FailedException(Phrase.of("transfer.unconnected", reason));
    }

    private static List<String> addresses(ServerApi server, List<String> announced) {
        var used =
                server.firstEndpoint() instanceof Endpoint.Https https
                        ? Stream.of(https.address().toString())
                        : Stream.<String>empty();
        return Stream.concat(used, announced.stream()).distinct().limit(ADDRESSES).toList();
    }

    /// Returns the error if no connection was made, and empty after a success.
    private Optional<Phrase> direct(Mode mode, Function<Operation, Peer> peer) {
        begin(mode);
        try (var waiting = mode == Mode.PULL ? send(Optional.empty()) : receive(Optional.empty())) {
            var other = Optional.of(peer.apply(waiting.operation()));
            try (var dialing =
                    after(waiting, () -> mode == Mode.PULL ? receive(other) : send(other))) {
                var ends = List.of(dialing, waiting);
                if (follow(
                        ends,
                        () ->
                                ends.stream()
                                        .map(MigrationEnd::progress)
                                        .filter(text -> !text.isEmpty())
                                        .findFirst()
                                        .ifPresent(text ->
                                                progress.sent(mode, Phrase.verbatim(text))))) {
                    return Optional.empty();
                }
                if (dialing.error().orElse(null) instanceof Phrase.Verbatim(var text)
                        && UNCONNECTED.matcher(text).find()
                        && abandon(waiting)) {
                    return dialing.error();
                }
                ends.forEach(MigrationEnd::cancel);
                throw failure(ends);
            }
        }
    }

    private void relay() {
        begin(Mode.RELAY);
        try (var sending = send(Optional.empty());
                var receiving = after(sending, () -> receive(Optional.empty()))) {
            var ends = List.of(receiving, sending);
            try (var relay =
                    source.migrations()
                            .relay(
                                    sending.operation(),
                                    target.migrations(),
                                    receiving.operation())) {
                if (follow(
                        ends, () -> progress.sent(Mode.RELAY, new Phrase.Bytes(relay.bytes())))) {
                    return;
                }
            }
            // Ends an operation to which the relay had not connected yet.
            ends.forEach(MigrationEnd::abandon);
            throw failure(ends);
        }
    }

    private void begin(Mode mode) {
        if (stopped.getAsBoolean()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
        progress.begin(mode);
    }

    private MigrationEnd send(Optional<Peer> to) {
        return new MigrationEnd(
                source, source.migrations().send(survey.key().project(), survey.key().name(), to));
    }

    private MigrationEnd receive(Optional<Peer> from) {
        boolean refresh = survey.overwritten().isPresent();
        var place = survey.place();
        // Servers find the member of an earlier copy, which a restricted client may not name.
        return new MigrationEnd(
                target,
                target.migrations()
                        .receive(
                                place.project(),
                                definition,
                                refresh ? "" : place.member(),
                                refresh,
                                from));
    }

    /// Starts the second operation, and ends the first if that is refused.
    private static MigrationEnd after(MigrationEnd waiting, Supplier<MigrationEnd> second) {
        try {
            return second.get();
        } catch (ClientException refused) {
            abandon(waiting);
            throw refused;
        }
    }

    private static boolean abandon(MigrationEnd waiting) {
        waiting.abandon();
        return CLEAN_UP.until(waiting::hasEnded);
    }

    /// Returns true once both have succeeded, and false at the first failure or a cancellation.
    private boolean follow(List<MigrationEnd> ends, Runnable report) {
        BooleanSupplier succeeded = () -> ends.stream().allMatch(MigrationEnd::hasSucceeded);
        return POLL.until(() -> {
            report.run();
            return succeeded.getAsBoolean()
                    || stopped.getAsBoolean()
                    || ends.stream().anyMatch(MigrationEnd::hasFailed);
        })
                && succeeded.getAsBoolean();
    }

    private FailedException failure(List<MigrationEnd> ends) {
        boolean ended = CLEAN_UP.until(() -> ends.stream().allMatch(MigrationEnd::hasEnded));
        var reasons =
                new ArrayList<>(
                        stopped.getAsBoolean()
                                ? List.of(Phrase.of("plan.stopped"))
                                : ends.stream()
                                        .flatMap(end -> end.error().stream())
                                        .distinct()
                                        .toList());
        if (!ended) {
            reasons.add(Phrase.of("transfer.stillRunning"));
        }
        return new FailedException(new Phrase.Joined("\n", reasons));
    }
}
