package dev.pileus.model.forecast.status;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.function.Predicate;

/// The colour and the name of a member's state, with its part in the work of a console.
public record MemberStanding(Tone tone, Phrase name) {
    public static MemberStanding of(MemberImage member, OwnWork work) {
        var activity = work.activity(member.name());
        if (OwnWork.isLeftOut(member)) {
            return of(member);
        }
        if (member.reachability().hasFailed() && work.isShutDown(member)) {
            return new MemberStanding(Tone.NEUTRAL, States.name(member));
        }
        if (activity.isEmpty()) {
            // The server knows nothing of a job until the console has made its own moves.
            return work.jobOn(member.name())
                    .filter(_ -> States.tone(member) == Tone.OK)
                    .map(job -> new MemberStanding(Tone.ACCENT, job.state()))
                    .orElseGet(() -> of(member));
        }
        boolean away = member.reachability().hasFailed();
        if (away && !work.expectsOutage(member.name())) {
            return of(member);
        }
        return new MemberStanding(work.isAdvancing() ? Tone.ACCENT : Tone.CAUTION, activity.get());
    }

    /// Returns the sorted names of the members that do not answer although no run or shutdown
    /// expects that.
    public static List<String> missing(ClusterImage image) {
        var work = OwnWork.of(image);
        return States.silent(image).stream()
                .filter(Predicate.not(work::expectsOutage))
                .filter(name -> image.member(name).filter(work::isShutDown).isEmpty())
                .filter(name -> image.member(name).filter(HeartbeatStall::covers).isEmpty())
                .sorted()
                .toList();
    }

    /// Returns the standing of a member outside of any run.
    public static MemberStanding of(MemberImage member) {
        return new MemberStanding(States.tone(member), States.name(member));
    }
}
