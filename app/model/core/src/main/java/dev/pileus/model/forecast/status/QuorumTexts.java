package dev.pileus.model.forecast.status;

import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.function.Function;

/// Formats the effect of a plan on the database quorum as phrases.
public final class QuorumTexts {

    private QuorumTexts() {}

    /// Describes an evacuation's effect on the quorum, with the effect on the database leadership
    /// as its detail.
    public static Remark of(String member, QuorumForecast forecast) {
        return remark(verdict(member, forecast), member, forecast);
    }

    /// Works as [#of] for several members that are away at the same time.
    ///
    /// @param leader the database's leader; is named only if it is one of them
    public static Remark together(Phrase members, String leader, QuorumForecast forecast) {
        var now = forecast.afterwards();
        if (!now.holds()) {
            return of(leader, forecast);
        }
        var down = forecast.ifDown();
        var ifDown =
                Phrase.of(
                        switch (down.state()) {
                            case LOST -> "plan.quorum.together.lost";
                            case UNKNOWN -> "plan.quorum.together.unknown";
                            case SAFE, NONE_TO_SPARE, STANDALONE -> "plan.quorum.together.down";
                        },
                        members,
                        down.online(),
                        down.voters());
        var key = losesVoter(forecast) ? "plan.quorum.together.shrinks" : "plan.quorum.stays";
        return remark(Phrase.of(key, now.online(), now.voters(), ifDown), leader, forecast);
    }

    private static Remark remark(Phrase verdict, String leader, QuorumForecast forecast) {
        var tone = tone(forecast);
        var mark = Phrase.verbatim(tone == Tone.OK ? "◆" : "▲");
        return new Remark(
                tone, new Phrase.Joined(" ", List.of(mark, verdict)), leadership(leader, forecast));
    }

    /// Returns a verdict without its note on the database leader, which may change at any time.
    public static Remark withoutLeader(Remark verdict) {
        return verdict.detail() instanceof Phrase.Told(LeaderNote _)
                ? new Remark(verdict.tone(), verdict.headline())
                : verdict;
    }

    private record LeaderNote(Phrase text) implements Function<Messages, String> {
        static Phrase of(String key, Object... arguments) {
            return new Phrase.Told(new LeaderNote(Phrase.of(key, arguments)));
        }

        @Override
        public String apply(Messages messages) {
            return messages.text(text);
        }
    }

    /// The verdict, e.g. "Quorum stays 3 of 3; if node3 goes down afterwards: 2 of 3, and node2 is
    /// promoted."
    private static Phrase verdict(String member, QuorumForecast forecast) {
        var now = forecast.afterwards();
        var down = forecast.ifDown();
        return switch (now.state()) {
            case UNKNOWN -> Phrase.of("plan.quorum.unknown");
            case STANDALONE -> Phrase.of("plan.quorum.standalone");
            case LOST -> Phrase.of("plan.quorum.lost", now.online(), now.voters());
            case SAFE, NONE_TO_SPARE -> {
                if (losesVoter(forecast)) {
                    yield Phrase.of("plan.quorum.shrinks", member, now.online(), now.voters());
                }
                var afterwards =
                        down.equals(now) ? withoutVote(member, forecast) : ifDown(member, forecast);
                yield Phrase.of("plan.quorum.stays", now.online(), now.voters(), afterwards);
            }
        };
    }

    /// Returns whether the evacuation takes the member's vote, and no other member gets it.
    private static boolean losesVoter(QuorumForecast forecast) {
        return forecast.afterwards().voters() < forecast.now().voters();
    }

    private static Phrase withoutVote(String member, QuorumForecast forecast) {
        return forecast.promoted()
                .map(promoted -> Phrase.of("plan.quorum.passes", member, promoted))
                .orElseGet(() -> Phrase.of("plan.quorum.noVoter", member));
    }

    private static Phrase ifDown(String member, QuorumForecast forecast) {
        var down = forecast.ifDown();
        if (down.state() == Quorum.State.UNKNOWN) {
            return Phrase.of("plan.quorum.downUnknown", member);
        }
        if (!down.holds()) {
            return Phrase.of("plan.quorum.downLost", member);
        }
        return forecast.promoted()
                .map(promoted ->
                        Phrase.of(
                                "plan.quorum.downPromoted",
                                member,
                                down.online(),
                                down.voters(),
                                promoted))
                .orElseGet(
                        () -> Phrase.of("plan.quorum.down", member, down.online(), down.voters()));
    }

    /// Describes what happens to the database leadership; empty if unknown.
    private static Phrase leadership(String member, QuorumForecast forecast) {
        return switch (forecast.leadership()) {
            case ELSEWHERE -> LeaderNote.of("plan.leadership.elsewhere");
            case MOVES_FIRST -> LeaderNote.of("plan.leadership.movesFirst", member);
            case STAYS_HERE -> LeaderNote.of("plan.leadership.staysHere", member);
            case UNKNOWN -> Phrase.verbatim("");
        };
    }

    /// Describes how adding or removing a member changes the quorum, e.g. "◆ Afterwards the
    /// database has 3 voters and survives 1 failure, as now."
    public static Remark change(Quorum before, Quorum after) {
        if (!after.holds() || !before.holds()) {
            return Remark.caution("plan.quorum.unknown");
        }
        int gain = Integer.compare(after.survives(), before.survives());
        var kind =
                gain > 0
                        ? "more"
                        : gain < 0 ? "less" : after.voters() == before.voters() ? "same" : "other";
        return new Remark(
                after.survives() == 0 ? Tone.CAUTION : Tone.OK,
                Phrase.of(
                        "members.quorum." + kind,
                        after.voters(),
                        after.survives(),
                        before.survives()));
    }

    private static Tone tone(QuorumForecast forecast) {
        if (forecast.afterwards().state() == Quorum.State.STANDALONE) {
            return Tone.OK;
        }
        if (forecast.afterwards().state() == Quorum.State.LOST) {
            return Tone.DANGER;
        }
        return forecast.ifDown().holds() && !losesVoter(forecast) ? Tone.OK : Tone.CAUTION;
    }
}
