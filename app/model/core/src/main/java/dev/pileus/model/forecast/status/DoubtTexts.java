package dev.pileus.model.forecast.status;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.text.OversizeTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;

/// Formats the reasons why the quorum, or the safety of an action, cannot be determined.
public final class DoubtTexts {
    private static final int MOST = 3;

    private DoubtTexts() {}

    /// Returns one sentence for each of the first three reasons for the uncertainty.
    public static Phrase of(List<Doubt> doubts) {
        return new Phrase.Joined(
                " ", doubts.stream().distinct().limit(MOST).map(DoubtTexts::of).toList());
    }

    /// Returns a doubt as the obstacle of a plan. Data that is still being read is no danger: the
    /// plan waits for it.
    public static Remark obstacle(Doubt doubt) {
        return new Remark(doubt instanceof Doubt.Pending ? Tone.ACCENT : Tone.DANGER, of(doubt));
    }

    public static Phrase of(Doubt doubt) {
        return switch (doubt) {
            case Doubt.Outdated() -> Phrase.of("status.doubt.outdated");
            case Doubt.NoLeader() -> Phrase.of("status.doubt.noLeader");
            case Doubt.OtherLeader(var member, var named, var listed) ->
                    Phrase.of("status.doubt.otherLeader", member, named, listed);
            case Doubt.StalledHeartbeats(var leader, var silent) ->
                    silent.isEmpty()
                            ? Phrase.of("status.doubt.heartbeats", leader)
                            : Phrase.of(
                                    "status.doubt.heartbeats.after",
                                    leader,
                                    Phrase.firstOf(silent, MOST, ", "));
            case Doubt.JustSilent(var member, var since) ->
                    Phrase.of("status.doubt.justSilent", member, since);
            case Doubt.Unprobed(var member) -> Phrase.of("status.doubt.unprobed", member);
            case Doubt.Restricted() -> Phrase.of("status.doubt.restricted");
            case Doubt.Pending(var part) -> Phrase.of("status.doubt.pending", name(part));
            case Doubt.Unread(var part) -> unread(part);
            case Doubt.NoConsent(var service) -> Phrase.of("services.unconfirmed", service.title());
            case Doubt.CephUnasked(var members) ->
                    Phrase.of("status.doubt.ceph", Phrase.firstOf(members, MOST, ", "));
            case Doubt.InstanceStates(var instances) ->
                    Phrase.of(
                            "status.doubt.states",
                            Phrase.firstOf(
                                    instances.stream().map(InstanceKey::title).toList(),
                                    MOST,
                                    ", "),
                            instances.size());
        };
    }

    private static Phrase unread(UnreadPart part) {
        var fact = Phrase.of("status.doubt.unread", name(part.part()));
        return part.trouble() instanceof Trouble.TooLarge(var failure, _)
                ? new Phrase.Joined(" ", List.of(fact, OversizeTexts.of(failure)))
                : fact;
    }

    private static Phrase name(UnreadPart.Part part) {
        return Phrase.of("status.part." + part.name().toLowerCase(Locale.ROOT));
    }
}
