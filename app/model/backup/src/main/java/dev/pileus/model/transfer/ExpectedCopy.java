package dev.pileus.model.transfer;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.function.Supplier;

/// A postcondition that is read from the cluster that receives a transfer.
///
/// @param open returns the connection of the run; empty after it, when a check connects anew
record ExpectedCopy(TransferTarget target, Supplier<Optional<ServerApi>> open, Postcondition there)
        implements Postcondition {
    @Override
    public Phrase expected() {
        return labelled(there.expected());
    }

    @Override
    public ResultFinding check(Reading now) {
        var server = open.get();
        if (server.isPresent()) {
            return check(server.get(), now);
        }
        try (var connection = target.opener().get()) {
            return check(connection.api(), now);
        } catch (FailedException unopened) {
            return ResultFinding.unchecked(expected(), unopened.words());
        }
    }

    /// Replaces the usual remedy: starting the copy may give two instances the same addresses.
    private ResultFinding check(ServerApi server, Reading now) {
        var found = there.check(new Reading(server).after(now.sinceChange()));
        return new ResultFinding(
                        found.kind(),
                        found.kind() == ResultFinding.Kind.HOLDS
                                ? expected()
                                : labelled(found.text()),
                        found.kind() == ResultFinding.Kind.DIFFERS
                                ? Phrase.of("transfer.readback.remedy")
                                : found.detail(),
                        found.open())
                .downIf(found.down());
    }

    private Phrase labelled(Phrase text) {
        return Phrase.of("transfer.readback.in", target.name(), text);
    }
}
