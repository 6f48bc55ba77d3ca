package dev.pileus.model.forecast.status;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.maintenance.Ground;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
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

    /// Returns the reasons for the database's answer, one sentence each.
    static Phrase database(MemberVerdict verdict) {
        var database = verdict.database();
        var sentences = new ArrayList<Phrase>();
        if (verdict.quorum().now().state() == Quorum.State.LOST
                && database.grounds().contains(new Ground.QuorumWouldBeLost())) {
            sentences.add(Phrase.of("status.fails.lost"));
        } else {
            database.grounds().forEach(ground -> sentences.add(ground(ground)));
        }
        var down = verdict.quorum().ifDown();
        if (sentences.isEmpty()
                || (database.answer() == Answer.NOW && down.state() == Quorum.State.SAFE)) {
            sentences.add(Phrase.of("inspector.reboot.quorum", down.online(), down.voters()));
        }
        return joined(sentences);
    }

    /// Returns the reasons for the answer about the instances, one sentence each.
    static Phrase instances(MemberVerdict verdict) {
        return joined(verdict.instances().grounds().stream().map(RebootWords::ground).toList());
    }

    private static Phrase joined(List<Phrase> sentences) {
        return new Phrase.Told(messages ->
                sentences.stream()
                        .map(messages::text)
                        .distinct()
                        .collect(Collectors.joining(messages.text("inspector.reboot.join"))));
    }

    private static Phrase ground(Ground ground) {
        return switch (ground) {
            case Ground.RunningInstances(int count) ->
                    Phrase.of("inspector.reboot.instances", count);

            case Ground.RunningOperation(String description) ->
                    Phrase.of("inspector.reboot.operation", description);
            case Ground.Moving(var mark) ->
                    Phrase.of("move.reboot", mark.instance().title(), mark.from(), mark.to());
            case Ground.Claimed(var work) ->
                    Phrase.of("work.reboot", work.title(), work.attribution());
            case Ground.Underway() -> Phrase.of("inspector.reboot.underway");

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
