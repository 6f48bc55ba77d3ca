package dev.pileus.cloud.plan;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The steps, disk erasures and warnings of a cluster set-up, for the administrator to review.
/// Computing them contacts no server. Immutable.
public final class CloudPlan {
    private final CloudSpec spec;
    private final Survey survey;

    private CloudPlan(CloudSpec spec, Survey survey) {
        this.spec = spec;
        this.survey = survey;
    }

    /// Plans a set-up. Servers of the survey that are no members in `spec` are left out.
    public static CloudPlan of(CloudSpec spec, Survey survey) {
        var names = spec.members().stream().map(CloudSpec.Member::name).collect(Collectors.toSet());
        return new CloudPlan(spec, survey.only(names));
    }

    /// A disk that the build erases.
    public record Erasure(String member, DiskChoice choice, HostReport.Disk disk) {}

    public CloudSpec spec() {
        return spec;
    }

    public Survey survey() {
        return survey;
    }

    /// Returns why the plan cannot run; empty if it can.
    public List<Notice> obstacles() {
        return new SpecRules(spec, survey).obstacles();
    }

    /// Returns the warnings to show before the plan is confirmed.
    public List<Notice> cautions() {
        return new Outlook(spec, survey).cautions();
    }

    /// Returns which failures the cluster will survive.
    public List<Notice> verdicts() {
        return new Outlook(spec, survey).verdicts();
    }

    /// Returns the disks that the build will erase: every chosen disk except those that an earlier
    /// run of this set-up has erased.
    public List<Erasure> erasures() {
        var erasures = new ArrayList<Erasure>();
        for (var member : spec.members()) {
            var report = survey.server(member.name()).flatMap(SurveyedServer::report);
            for (var choice : member.disks()) {
                report.flatMap(known -> DiskRules.find(known, choice))
                        .filter(disk -> disk.state() != HostReport.Disk.State.CLAIMED)
                        .ifPresent(disk -> erasures.add(new Erasure(member.name(), choice, disk)));
            }
        }
        return erasures;
    }

    /// Returns the build steps in execution order. A resumed run has the same steps, and passes
    /// quickly over those that are done.
    public List<BuildStep> steps() {
        return StepOrder.of(spec, survey);
    }
}
