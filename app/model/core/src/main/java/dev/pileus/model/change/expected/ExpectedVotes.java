package dev.pileus.model.change.expected;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;

/// Expects the database's voters as forecast. Other numbers are only noted if the database then
/// survives as many failures.
public record ExpectedVotes(Quorum forecast) implements Postcondition {
    /// Returns the postcondition of a forecast; none if it promises no quorum.
    public static List<Postcondition> of(Quorum forecast) {
        return forecast.holds() ? List.of(new ExpectedVotes(forecast)) : List.of();
    }

    static List<ClusterMember> members(Reading now) {
        return now.shared(server -> server.members().list());
    }

    @Override
    public Phrase expected() {
        return Phrase.of("readback.expect.votes", forecast.voters());
    }

    /// Covers two heartbeats at the default threshold, on which the leader reassigns the roles.
    @Override
    public Duration timeout() {
        return Duration.ofSeconds(25);
    }

    @Override
    public ResultFinding check(Reading now) {
        var voters = members(now).stream().filter(ClusterMember::isVoter).toList();
        int online =
                (int)
                        voters.stream()
                                .filter(one -> one.condition() != MemberStatus.OFFLINE)
                                .count();
        if (voters.size() == forecast.voters() && online >= forecast.online()) {
            return ResultFinding.holds();
        }
        var text =
                Phrase.of(
                        "readback.votes",
                        online,
                        voters.size(),
                        forecast.online(),
                        forecast.voters());
        var actual = Quorum.counted(online, voters.size());
        if (actual.survives() > forecast.survives()) {
            return ResultFinding.noted(text);
        }
        return actual.holds() && actual.survives() == forecast.survives()
                ? ResultFinding.noted(text).soFar()
                : ResultFinding.differs(text, Phrase.of("readback.votes.remedy")).soFar();
    }
}
