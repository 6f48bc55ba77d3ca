package dev.pileus.model.members;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.expected.ExpectedVotes;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;

/// Expects that a member has left its cluster, and then the votes as forecast.
public record ExpectedRemoval(String member, Quorum forecast) implements Postcondition {
    /// Expects only that the member has left: a forecast without a quorum is not compared.
    public static ExpectedRemoval withoutVotes(String member) {
        return new ExpectedRemoval(member, Quorum.counted(0, 1));
    }

    /// Reads whether the server lists a member of this name.
    public static boolean isListed(ServerApi server, String member) {
        return server.members().list().stream().anyMatch(one -> one.serverName().equals(member));
    }

    @Override
    public Phrase expected() {
        return Phrase.of("members.remove.expected", member);
    }

    /// Covers an election and two heartbeats at the default threshold.
    @Override
    public Duration timeout() {
        return Duration.ofSeconds(40);
    }

    @Override
    public ResultFinding check(Reading now) {
        // A console on the removed member's unix socket reaches only that server.
        if (!now.server().cluster().get().enabled()) {
            return ResultFinding.noted(Phrase.of("members.remove.expected.alone", member));
        }
        if (isListed(now.server(), member)) {
            return ResultFinding.differs(
                            Phrase.of("members.remove.listed", member),
                            Phrase.of("members.remove.listed.remedy"))
                    .soFar();
        }
        if (!forecast.holds()) {
            return ResultFinding.holds();
        }
        var votes = new ExpectedVotes(forecast);
        var found = votes.check(now);
        return found.kind() == ResultFinding.Kind.HOLDS
                ? ResultFinding.holds(new Phrase.Joined(" ", List.of(expected(), votes.expected())))
                : found;
    }
}
