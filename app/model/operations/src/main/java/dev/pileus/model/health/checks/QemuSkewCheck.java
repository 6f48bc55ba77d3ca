package dev.pileus.model.health.checks;

import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/// Finds instance drivers, QEMU or LXC, whose version differs between members. A live migration to
/// an older version can fail.
final class QemuSkewCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers()) {
            return;
        }
        if (!run.image().capabilities().instances().runsVirtualMachines()) {
            run.doesNotApply(Phrase.of("health.exempt.noMachines"));
            return;
        }
        var byDriver = new TreeMap<String, Map<String, String>>();
        run.ofMembers(MemberFacts::drivers)
                .forEach((member, drivers) ->
                        drivers.forEach((driver, version) ->
                                byDriver.computeIfAbsent(driver, _ -> new LinkedHashMap<>())
                                        .put(member, version)));
        byDriver.forEach((driver, ofMembers) -> {
            var versions = CheckRun.byValue(ofMembers);
            if (versions.size() > 1) {
                run.found(
                        Severity.WARNING,
                        driver,
                        versions.size(),
                        Phrase.of("health.driver", versions.size(), driver),
                        CheckRun.spread(versions),
                        Remedy.open(Phrase.of("health.driver.advice"), Remedy.Page.ROLLING));
            }
        });
    }
}
