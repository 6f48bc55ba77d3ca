package dev.pileus.model.change.readback;

import dev.pileus.model.text.Phrase;
import java.time.Duration;

/// One expected result of a plan. Postconditions are checked concurrently and repeatedly, so a
/// check changes nothing.
public interface Postcondition {
    /// Returns the expected result as a short sentence without secrets. Equal sentences of several
    /// steps are shown once.
    Phrase expected();

    /// Compares the server's state with the expected result.
    ///
    /// @throws dev.pileus.client.ClientException if the state cannot be read, which is reported as
    ///   not confirmed
    ResultFinding check(Reading now);

    /// Returns the postcondition to check after the change, given the state before its first
    /// request. If this throws a `ClientException`, the plan runs and is not confirmed.
    default Postcondition withBaseline(Reading before) {
        return this;
    }

    /// Adds to a finding of this postcondition which instance and row it concerns.
    default ResultFinding attribute(ResultFinding finding) {
        return finding;
    }

    /// Returns how long after its step the result cannot hold yet, so that no round is spent on it.
    default Duration settling() {
        return Duration.ZERO;
    }

    /// Returns how long an open finding is read again.
    default Duration timeout() {
        return Duration.ofSeconds(5);
    }
}
