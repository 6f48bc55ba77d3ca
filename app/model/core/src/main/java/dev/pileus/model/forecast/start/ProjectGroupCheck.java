package dev.pileus.model.forecast.start;

import dev.pileus.api.Flags;
import dev.pileus.api.Project;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Finds a target outside the cluster groups of a restricted project. LXD 5.0 chooses such a member
/// in an evacuation, and then refuses the copy.
record ProjectGroupCheck(ClusterImage image) implements StartCheck {
    @Override
    public boolean coversCopy() {
        return true;
    }

    @Override
    public boolean concerns(Arrival arrival) {
        return image.capabilities().placement().checksProjectGroupsOnArrival() && arrival.moves();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        var project = arrival.instance().project();
        var config = image.definitions().project(project).map(Project::config).orElse(Map.of());
        var groups = config.getOrDefault("restricted.cluster.groups", "").strip();
        if (groups.isEmpty() || !Flags.isOn(config.getOrDefault("restricted", ""))) {
            return Stream.empty();
        }
        var allowed = List.of(groups.split(" *, *", -1));
        return image.member(arrival.target()).stream()
                .filter(one -> Collections.disjoint(one.member().groups(), allowed))
                .map(_ -> Cause.certain(Hazard.PROJECT_GROUPS, groups).duringCopy());
    }
}
