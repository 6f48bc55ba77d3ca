package dev.pileus.model.transfer;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;

/// Finds the pool that a transfer cannot read, and the networks on which its copy cannot start.
final class UnavailableResources {
    private UnavailableResources() {}

    static List<Remark> of(TransferSurvey survey, ClusterImage source) {
        var obstacles = new ArrayList<Remark>();
        var from = survey.instance().location();
        var devices = survey.instance().expandedDevices();
        new Availability.Lookup(source)
                .lostRootPool(from, devices)
                .ifPresent(pool -> obstacles.add(Remark.danger("plan.obstacle.pool", pool, from)));
        var target = survey.target().image();
        var project = target.definitions().home(survey.place().project(), "features.networks");
        var availability = new Availability.Lookup(target);
        for (var device : survey.rewrite().devices(devices).values()) {
            var network = device.getOrDefault("network", "");
            var state = availability.ofNetwork(survey.place().member(), project, network);
            if (survey.restarts() && state == Availability.State.UNAVAILABLE) {
                obstacles.add(Remark.danger("members.move.refused.NETWORK", network));
            }
        }
        return obstacles;
    }
}
