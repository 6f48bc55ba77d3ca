package dev.pileus.model.forecast.status;

import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.maintenance.Caution;
import dev.pileus.model.forecast.maintenance.Obstacle;
import dev.pileus.model.forecast.placement.ScriptletTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Optional;

/// Formats the cautions and obstacles of a plan as phrases.
public final class CautionTexts {

    private CautionTexts() {}

    /// Returns the remark for a caution; empty if the dialog already shows it elsewhere.
    public static Optional<Remark> remark(String member, Caution caution) {
        return switch (caution) {
            case Caution.NoTarget noTarget -> Optional.of(noTarget(member, noTarget));
            case Caution.Stops(var stopped) ->
                    caution(
                            Phrase.of(
                                    "plan.caution.stops",
                                    InstanceTexts.names(stopped),
                                    stopped.size()),
                            Phrase.of("plan.caution.stops.detail", member, stopped.size()));
            case Caution.Starts(var started) ->
                    caution(
                            Phrase.of(
                                    "plan.caution.starts",
                                    InstanceTexts.names(started),
                                    started.size()));
            case Caution.Deleted(var deleted) ->
                    Optional.of(
                            new Remark(
                                    Tone.DANGER,
                                    Phrase.of(
                                            "plan.caution.deleted",
                                            InstanceTexts.names(deleted),
                                            deleted.size()),
                                    Phrase.of("plan.caution.deleted.detail")));
            case Caution.Refused(var refused, var why) ->
                    Optional.of(
                            new Remark(
                                    Tone.DANGER,
                                    Phrase.of("plan.caution.refused", InstanceTexts.names(refused)),
                                    Phrase.of("plan.caution.refused." + InstanceTexts.word(why))));
            case Caution.LastOnlineMember() ->
                    caution(Phrase.of("plan.caution.lastOnline", member));
            case Caution.SingleMember() -> caution(Phrase.of("plan.caution.single"));
            case Caution.OthersInMaintenance(var members) ->
                    caution(
                            Phrase.of(
                                    "plan.caution.others",
                                    String.join(", ", members),
                                    members.size()),
                            Phrase.of("plan.caution.others.detail"));
            case Caution.OriginElsewhere(var moved, var origin) ->
                    caution(
                            Phrase.of(
                                    "plan.caution.origin",
                                    InstanceTexts.names(moved),
                                    origin,
                                    moved.size()),
                            Phrase.of("plan.caution.origin.detail", origin));
            case Caution.WoundedQuorum _ -> Optional.empty();
            case Caution.NotPredictable(var uncertain, var cause) ->
                    caution(
                            Phrase.of(
                                    "plan.caution.unforeseen",
                                    InstanceTexts.names(uncertain),
                                    uncertain.size()),
                            Phrase.of("plan.unforeseen." + InstanceTexts.word(cause)));
            case Caution.ScriptletFailure failure -> Optional.of(scriptlet(member, failure));
            case Caution.ScriptletDoubt(var unsure, var why) ->
                    caution(
                            Phrase.of("placement.caution.unsure", InstanceTexts.names(unsure)),
                            ScriptletTexts.explained(why));
            case Caution.Uncertain(var doubts) ->
                    caution(Phrase.of("plan.caution.uncertain"), DoubtTexts.of(doubts));
            case Caution.StaleImage() -> caution(Phrase.of("plan.caution.stale"));
            case Caution.HolderOffline(var held, var holder) ->
                    caution(
                            Phrase.of(
                                    "plan.caution.holder",
                                    InstanceTexts.names(held),
                                    holder,
                                    held.size()),
                            Phrase.of("plan.caution.holder.detail"));
            case Caution.ComeBackStopped(var stopped) ->
                    caution(
                            Phrase.of(
                                    "plan.caution.backStopped",
                                    InstanceTexts.names(stopped),
                                    stopped.size()),
                            Phrase.of("plan.caution.backStopped.detail", stopped.size()));
            case Caution.StayAway(var away) ->
                    caution(Phrase.of("plan.caution.away", InstanceTexts.names(away), away.size()));
        };
    }

    private static Remark scriptlet(String member, Caution.ScriptletFailure failure) {
        var details = new ArrayList<Phrase>();
        details.add(
                Phrase.of(
                        failure.othersMove()
                                ? "placement.caution.goesOn"
                                : "placement.caution.ends",
                        member));
        if (!failure.stoppedByFailure().isEmpty()) {
            details.add(
                    Phrase.of(
                            "placement.caution.leftStopped",
                            InstanceTexts.names(failure.stoppedByFailure())));
        }
        failure.doubt().map(ScriptletTexts::explained).ifPresent(details::add);
        return new Remark(
                Tone.DANGER,
                Phrase.of(
                        failure.doubt().isEmpty()
                                ? "placement.caution.fails"
                                : "placement.caution.mayFail",
                        InstanceTexts.names(failure.instances()),
                        ScriptletTexts.of(failure.result())),
                new Phrase.Joined(" ", details));
    }

    private static Remark noTarget(String member, Caution.NoTarget noTarget) {
        var names = InstanceTexts.names(noTarget.instances());
        var count = noTarget.instances().size();
        var headline = Phrase.of("plan.caution.nowhere", names, count);
        return switch (noTarget.rule()) {
            case FAILS ->
                    new Remark(
                            Tone.DANGER,
                            headline,
                            noTarget.stoppedByFailure().isEmpty()
                                    ? Phrase.of("plan.caution.nowhere.fails", member)
                                    : Phrase.of(
                                            "plan.caution.nowhere.failsStopped",
                                            member,
                                            InstanceTexts.names(noTarget.stoppedByFailure())));
            case SKIPS ->
                    new Remark(
                            Tone.CAUTION,
                            headline,
                            Phrase.of("plan.caution.nowhere.skips", member));
            case STOPS_IN_PLACE ->
                    new Remark(
                            Tone.CAUTION,
                            headline,
                            Phrase.of("plan.caution.nowhere.stops", member));
        };
    }

    private static Optional<Remark> caution(Phrase headline) {
        return Optional.of(new Remark(Tone.CAUTION, headline));
    }

    private static Optional<Remark> caution(Phrase headline, Phrase detail) {
        return Optional.of(new Remark(Tone.CAUTION, headline, detail));
    }

    /// Returns an obstacle as a danger, unless the plan only waits for data.
    public static Remark remark(Obstacle obstacle) {
        return obstacle instanceof Obstacle.Unknown(var doubts)
                        && doubts.stream().allMatch(Doubt.Pending.class::isInstance)
                ? new Remark(Tone.ACCENT, DoubtTexts.of(doubts))
                : new Remark(Tone.DANGER, obstacle(obstacle));
    }

    /// Returns the text that explains why the plan cannot run.
    public static Phrase obstacle(Obstacle obstacle) {
        return switch (obstacle) {
            case Obstacle.NotClustered() -> Phrase.of("plan.obstacle.notClustered");
            case Obstacle.UnknownMember(var member) ->
                    Phrase.of("plan.obstacle.unknownMember", member);
            case Obstacle.Disconnected(var trouble) ->
                    Phrase.of("plan.obstacle.disconnected", LinkTexts.message(trouble));
            case Obstacle.MemberOffline(var member) -> Phrase.of("plan.obstacle.offline", member);
            case Obstacle.Upgrading(var member) -> Phrase.of("plan.obstacle.upgrading", member);
            case Obstacle.Restricted() -> Phrase.of("plan.obstacle.restricted");
            case Obstacle.Unknown(var doubts) ->
                    Phrase.of("plan.obstacle.unknown", DoubtTexts.of(doubts));
            case Obstacle.Interrupted(var member, var status) ->
                    Phrase.of("plan.obstacle.interrupted." + InstanceTexts.word(status), member);
            case Obstacle.LastMember(var member) -> Phrase.of("plan.obstacle.last", member);
            case Obstacle.AlreadyEvacuated(var member) ->
                    Phrase.of("plan.obstacle.evacuated", member);
            case Obstacle.NotEvacuated(var member) ->
                    Phrase.of("plan.obstacle.notEvacuated", member);
            case Obstacle.Underway(var member) -> Phrase.of("plan.obstacle.underway", member);
            case Obstacle.MoveUnderway(var instance, var owner) ->
                    Phrase.of("move.underway", instance.title(), owner);
            case Obstacle.AnotherEvacuation(var member) ->
                    Phrase.of("plan.obstacle.another", member);
            case Obstacle.EvacuationModeNotOffered(var mode) ->
                    Phrase.of("plan.obstacle.mode", mode.word());
            case Obstacle.RestoreModeNotOffered(var mode) ->
                    Phrase.of("plan.obstacle.mode", mode.word());
            case Obstacle.SingleMemberCannotMove _ -> Phrase.of("plan.obstacle.single");
            case Obstacle.QuorumLost(var quorum) when quorum.missing() == 0 ->
                    Phrase.of("plan.obstacle.leaderless");
            case Obstacle.QuorumLost(var quorum) ->
                    Phrase.of("plan.obstacle.quorumLost", quorum.online(), quorum.voters());
            case Obstacle.DaemonWouldCrash(var crashing) ->
                    Phrase.of("plan.obstacle.crash", InstanceTexts.names(crashing));
            case Obstacle.VoterNeeded _ -> Phrase.of("plan.obstacle.voterNeeded");
        };
    }
}
