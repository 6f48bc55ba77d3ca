package dev.pileus.model.forecast.status;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.SafeToReboot;
import dev.pileus.model.forecast.maintenance.SafeToReboot.Answer;
import dev.pileus.model.forecast.maintenance.SafeToReboot.Ground;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts the "safe to reboot?" verdict into texts and a tone.
public final class RebootWords {
    /// The maximum number of instance names listed in a reason.
    private static final int NAMED = 3;

    private RebootWords() {}

    public static Tone tone(Answer answer) {
        return switch (answer) {
            case NOW -> Tone.OK;
            case AFTER_EVACUATION -> Tone.ACCENT;
            case WAIT -> Tone.CAUTION;
            case NO -> Tone.DANGER;
            case UNKNOWN -> Tone.CAUTION;
        };
    }

    public static Phrase answer(Answer answer) {
        return switch (answer) {
            case NOW -> Phrase.of("inspector.reboot.now");
            case AFTER_EVACUATION -> Phrase.of("inspector.reboot.after");
            case WAIT -> Phrase.of("inspector.reboot.wait");
            case NO -> Phrase.of("inspector.reboot.no");
            case UNKNOWN -> Phrase.of("inspector.reboot.unknown");
        };
    }

    /// Returns the reasons for the verdict, one sentence each.
    public static String grounds(SafeToReboot verdict, Messages messages) {
        return Stream.concat(
                        verdict.quorum().now().state() == Quorum.State.LOST
                                        && verdict.grounds()
                                                .contains(new Ground.QuorumWouldBeLost())
                                ? Stream.of(Phrase.of("status.fails.lost"))
                                : verdict.grounds().stream().map(RebootWords::ground),
                        database(verdict).stream())
                .map(messages::text)
                .distinct()
                .collect(Collectors.joining(messages.text("inspector.reboot.join")));
    }

    private static List<Phrase> database(SafeToReboot verdict) {
        var down = verdict.quorum().ifDown();
        boolean works =
                verdict.answer() != Answer.NO
                        && verdict.answer() != Answer.UNKNOWN
                        && down.state() == Quorum.State.SAFE;
        return works
                ? List.of(Phrase.of("inspector.reboot.quorum", down.online(), down.voters()))
                : List.of();
    }

    private static Phrase ground(Ground ground) {
        return switch (ground) {
            case Ground.RunningInstances(int count) ->
                    Phrase.of("inspector.reboot.instances", count);
            case Ground.RunningOperation _ when ground.equals(MemberVerdict.RUN) ->
                    Phrase.of("status.reboot.rolling");
            case Ground.RunningOperation(String description) ->
                    Phrase.of("inspector.reboot.operation", description);
            case Ground.Underway() -> Phrase.of("inspector.reboot.underway");
            case Ground.StoppedMeanwhile(var instances) ->
                    Phrase.of("inspector.reboot.stopped", instances.size(), names(instances));
            case Ground.Deleted(var instances) ->
                    Phrase.of("inspector.reboot.deleted", names(instances));
            case Ground.CannotBeEvacuated(var _) -> Phrase.of("inspector.reboot.stuck");
            case Ground.EvacuationFails(var instances) ->
                    Phrase.of("inspector.reboot.fails", instances.size(), names(instances));
            case Ground.QuorumWouldBeLost() -> Phrase.of("inspector.reboot.quorum.lost");
            case Ground.NoVoterToSpare() -> Phrase.of("inspector.reboot.quorum.tight");
            case Ground.Uncertain(var doubts) -> DoubtTexts.of(doubts);
            case Ground.QuorumUnknown() -> Phrase.of("inspector.reboot.quorum.unknown");
            case Ground.LeadershipMoves() -> Phrase.of("inspector.reboot.leader");
            case Ground.MemberOffline() -> Phrase.of("inspector.reboot.offline");
            case Ground.OnlyMember() -> Phrase.of("inspector.reboot.only");
        };
    }

    private static Phrase names(List<InstanceKey> instances) {
        var names = instances.stream().limit(NAMED).map(InstanceKey::name);
        var more = instances.size() > NAMED ? Stream.of("…") : Stream.<String>empty();
        return Phrase.verbatim(Stream.concat(names, more).collect(Collectors.joining(", ")));
    }
}
