package dev.pileus.model.forecast;

import dev.pileus.api.Profile;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.RunProgress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Adds the mark of a rolling maintenance to an image.
public final class MarkedImages {
    private MarkedImages() {}

    /// Returns the first of three turns, with a time limit of ten minutes.
    public static RunProgress turn(
            RunProgress.Stage stage, String member, boolean paused, Instant since) {
        return new RunProgress(
                "me@here",
                stage,
                List.of(member),
                List.of(),
                List.of(),
                1,
                3,
                paused,
                since,
                since.plusSeconds(600));
    }

    public static ClusterImage locked(ClusterImage image, Map<String, String> config) {
        var old = image.definitions();
        var profiles = new ArrayList<>(old.profiles());
        profiles.add(new Profile(RunProgress.PROFILE, "", config, Map.of(), List.of(), "default"));
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                image.members(),
                image.groups(),
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                new ClusterDefinitions(
                        old.pools(),
                        old.networks(),
                        old.images(),
                        old.holders(),
                        profiles,
                        old.projects()),
                image.pending(),
                image.observations());
    }
}
