package dev.pileus.model.rolling.state;

import dev.pileus.api.Profile;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// The lock that reserves a cluster for one rolling maintenance. It is a profile in the default
/// project, since every server refuses a second profile of the same name.
///
/// @param run the id of the run
/// @param holder the name of the client that has started it
/// @param since the start of the run; empty if the profile does not say
public record RunMarker(String run, String holder, Optional<Instant> since) {
    /// The name of the profile that serves as the lock.
    public static final String PROFILE = RunProgress.PROFILE;

    private static final String RUN = "user.pileus.run";
    private static final String HOLDER = RunProgress.HOLDER;
    private static final String SINCE = "user.pileus.since";

    /// Finds the marker among the profiles of the cached cluster state, without asking a server.
    public static Optional<RunMarker> in(ClusterImage image) {
        return RunProgress.lockIn(image).map(RunMarker::of);
    }

    public static RunMarker of(Profile profile) {
        var config = profile.config();
        return new RunMarker(
                config.getOrDefault(RUN, ""),
                config.getOrDefault(HOLDER, "?"),
                instant(config.getOrDefault(SINCE, "")));
    }

    private static Optional<Instant> instant(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeException edited) {
            return Optional.empty();
        }
    }

    public Profile.NewProfile profile() {
        return new Profile.NewProfile(
                PROFILE,
                "A rolling maintenance by " + holder + " is in progress",
                Map.of(RUN, run, HOLDER, holder, SINCE, since.map(Instant::toString).orElse("")),
                Map.of());
    }

    /// Returns the message that no other run can start while this marker's holder locks the
    /// cluster.
    public Remark remark() {
        return new Remark(
                Tone.DANGER,
                since.map(start -> Phrase.of("rollingrun.marker.held.since", holder, start))
                        .orElseGet(() -> Phrase.of("rollingrun.marker.held", holder)),
                Phrase.of("rollingrun.marker.held.detail"));
    }
}
