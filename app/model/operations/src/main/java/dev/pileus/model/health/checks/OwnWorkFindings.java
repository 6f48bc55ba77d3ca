package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Phrase;

/// Reports the members whose state a console has caused, for which the usual advice would do harm.
final class OwnWorkFindings {
    private OwnWorkFindings() {}

    /// Reports a member that a repair has left out, or whose outage a run or a shutdown expects.
    ///
    /// @return false if it is none of these
    static boolean outage(CheckRun run, MemberImage member) {
        var name = member.name();
        if (OwnWork.isLeftOut(member)) {
            run.found(
                            Severity.ERROR,
                            name,
                            Phrase.of("ownwork.leftOut.headline", name),
                            Phrase.of(
                                    member.isSilent()
                                            ? "ownwork.leftOut.evidence"
                                            : "ownwork.leftOut.notSilent"),
                            Remedy.propose(
                                    Phrase.of("ownwork.leftOut.advice"),
                                    Phrase.of("ownwork.leftOut.remove", name),
                                    new MemberRequest.Remove(name)))
                    .onMember(name);
            return true;
        }
        return isShutDown(run, name)
                || (member.reachability().hasFailed()
                        && OwnWork.of(run.image()).expectsOutage(name)
                        && turn(run, name));
    }

    /// Returns whether a shutdown explains a member's state, which [OpenWorkCheck] reports once.
    static boolean isShutDown(CheckRun run, String member) {
        return OwnWork.of(run.image())
                .shutdown()
                .filter(one -> one.hosts().stream().anyMatch(host -> host.name().equals(member)))
                .isPresent();
    }

    /// Reports a member whose turn it is in a rolling maintenance.
    ///
    /// @return false if it is not, and nothing was reported
    static boolean turn(CheckRun run, String member) {
        var turn = OwnWork.of(run.image()).turnOf(member);
        turn.ifPresent(progress ->
                run.found(
                                Severity.WARNING,
                                member,
                                Phrase.of("ownwork.health.turn", member),
                                Phrase.of(
                                        "ownwork.health.evidence",
                                        progress.headline(run.image().takenAt()),
                                        progress.since(),
                                        progress.holder()),
                                waitForRun())
                        .onMember(member));
        return turn.isPresent();
    }

    static Remedy waitForRun() {
        return new Remedy(
                Phrase.of("ownwork.health.advice"),
                Phrase.of("ownwork.health.show"),
                new Remedy.Step.Open(Remedy.Page.ROLLING));
    }
}
