package dev.pileus.model.settings.placement;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A scenario in which a placement scriptlet is simulated: an evacuation, a new instance or moves.
///
/// @param subject a member or, for a new instance, a project
public record TrialCase(Kind kind, String subject) {
    /// The kind of event that triggers the simulated placement.
    public enum Kind {
        EVACUATION,
        NEW_CONTAINER,
        NEW_MACHINE,
        /// Moves each instance of a member separately, with its cluster group as the target.
        MOVE
    }

    /// Returns the scenarios that can be simulated on the cluster; at least one.
    public static List<TrialCase> all(ClusterImage image) {
        var occupied =
                image.instances().stream().map(Instance::location).collect(Collectors.toSet());
        var members =
                image.members().stream()
                        .filter(member -> member.condition() == MemberStatus.ONLINE)
                        .map(MemberImage::name)
                        .filter(occupied::contains)
                        .toList();
        var projects =
                Stream.concat(
                                Stream.of(Project.DEFAULT),
                                image.definitions().projectNames().stream().sorted())
                        .distinct()
                        .toList();
        var cases = new ArrayList<TrialCase>();
        members.forEach(member -> cases.add(new TrialCase(Kind.EVACUATION, member)));
        for (var project : projects) {
            cases.add(new TrialCase(Kind.NEW_CONTAINER, project));
            if (image.capabilities().instances().runsVirtualMachines()) {
                cases.add(new TrialCase(Kind.NEW_MACHINE, project));
            }
        }
        members.forEach(member -> cases.add(new TrialCase(Kind.MOVE, member)));
        return cases;
    }

    public Phrase title() {
        return Phrase.of("placement.case." + InstanceTexts.word(kind), subject);
    }
}
