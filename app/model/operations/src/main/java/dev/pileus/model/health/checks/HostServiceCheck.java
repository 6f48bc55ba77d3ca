package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Reports the faults that a service on the members' hosts has named. One that has not been asked
/// leaves the check incomplete.
record HostServiceCheck(HostService service) implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has(UnreadPart.Part.POOLS, UnreadPart.Part.NETWORKS)) {
            return;
        }
        var image = run.image();
        var member = HostServices.witness(image).orElse("");
        service.without(image, List.of(member))
                .ifPresentOrElse(
                        answer -> report(run, answer),
                        () -> run.doesNotApply(Phrase.of("services.health.unused")));
    }

    private void report(CheckRun run, ServiceAnswer answer) {
        for (var fault : answer.faults()) {
            var finding =
                    run.found(
                            fault.error() ? Severity.ERROR : Severity.WARNING,
                            fault.key(),
                            Phrase.of(
                                    fault.error()
                                            ? "services.health.fails"
                                            : "services.health.warns",
                                    service.title()),
                            fault.text(),
                            Remedy.open(Phrase.of("services.health.advice"), Remedy.Page.MEMBERS));
            // The key of a fault on one host ends in `@MEMBER`.
            run.image()
                    .member(fault.key().replaceFirst(".*@", ""))
                    .ifPresent(member -> finding.onMember(member.name()));
        }
        if (run.image().members().isEmpty()) {
            run.doesNotApply(Phrase.of("health.exempt.standalone"));
        } else if (answer.state() == ServiceAnswer.State.UNKNOWN) {
            run.couldNotCheck(
                    new Phrase.Joined(
                            " ", List.of(answer.ground(), Phrase.of("services.health.setUp"))));
        } else if (answer.at().isEmpty()) {
            run.doesNotApply(answer.ground());
        }
    }
}
