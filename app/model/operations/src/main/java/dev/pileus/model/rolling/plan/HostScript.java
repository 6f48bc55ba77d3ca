package dev.pileus.model.rolling.plan;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The commands that a rolling maintenance will run on one member's host, with the member's name
/// and address filled in.
///
/// @param way how the host is reached
public record HostScript(Phrase way, List<Line> lines) {
    public HostScript {
        lines = List.copyOf(lines);
    }

    /// The shell command that one maintenance step runs on the host.
    public record Line(Step step, String command) {}

    /// Returns the steps of a job that run a command on a host.
    public static List<Step> steps(RollingRequest.Job job) {
        return Stream.of(Step.BACKUP, Step.DOWNLOAD, Step.UPDATE, Step.REBOOT, Step.COMMAND)
                .filter(step ->
                        switch (step) {
                            case BACKUP -> true;
                            case DOWNLOAD, UPDATE -> job.updates();
                            default -> job.turnSteps().contains(step);
                        })
                .toList();
    }

    /// Returns the steps of a request that run a command on a host, in order.
    static List<Step> steps(RollingRequest request) {
        var steps = new ArrayList<>(steps(request.job()));
        if (request.upgradesHosts()) {
            steps.add(steps.indexOf(Step.REBOOT), Step.COMMAND);
        }
        return steps;
    }

    /// Returns a member's commands before a plan exists. They include the backup command, although
    /// only one member will run it.
    public static HostScript preview(RollingRequest request, ClusterMember member) {
        var steps = new EnumMap<Step, StepState>(Step.class);
        steps(request).forEach(step -> steps.put(step, StepState.PENDING));
        return of(
                request,
                new MemberRun(
                        member.serverName(),
                        member.url(),
                        MemberRun.Role.of(member),
                        "",
                        steps,
                        List.of(),
                        Optional.empty()));
    }

    public static HostScript of(RollingRequest request, MemberRun member) {

        var way =
                switch (request.access().of(member.name()).way()) {
                    case SSH ->
                            request.access()
                                    .destination(member.host())
                                    .map(destination -> Phrase.verbatim("ssh " + destination))
                                    .orElseGet(() -> Phrase.of("rolling.reach.nowhere"));
                    case THIS_COMPUTER -> Phrase.of("rolling.reach.here");
                    case BY_HAND -> Phrase.of("rolling.reach.byHand");
                };
        return new HostScript(
                way,
                steps(request).stream()
                        .filter(step -> member.step(step).isPresent())
                        .filter(step -> !request.template(step).isBlank())
                        .map(step -> new Line(step, member.host().command(request.template(step))))
                        .toList());
    }
}
