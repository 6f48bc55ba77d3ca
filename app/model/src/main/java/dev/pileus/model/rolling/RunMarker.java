package dev.pileus.model.rolling;

import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// The record in a cluster that a run holds it. It is a profile of the default project, since every
/// server refuses a second profile of one name.
///
/// @param run the id of the run
/// @param holder the user and the computer of the console that has started it
/// @param since empty if the profile does not say
public record RunMarker(String run, String holder, Optional<Instant> since) {
    /// The name of the profile.
    public static final String PROFILE = "pileus-rolling-maintenance";

    private static final String RUN = "user.pileus.run";
    private static final String HOLDER = "user.pileus.holder";
    private static final String SINCE = "user.pileus.since";

    /// Finds the marker among the profiles of an image, without asking a server.
    public static Optional<RunMarker> in(ClusterImage image) {
        return image.definitions().profiles().stream()
                .filter(profile -> profile.name().equals(PROFILE))
                .filter(profile -> profile.project().equals(Project.DEFAULT))
                .findFirst()
                .map(RunMarker::of);
    }

    static RunMarker of(Profile profile) {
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

    Profile.NewProfile profile() {
        return new Profile.NewProfile(
                PROFILE,
                "A rolling maintenance by " + holder + " is in progress",
                Map.of(RUN, run, HOLDER, holder, SINCE, since.map(Instant::toString).orElse("")),
                Map.of());
    }

    /// Returns why no other run can start.
    public Remark remark() {
        return new Remark(
                Tone.DANGER,
                since.map(start -> Phrase.of("rollingrun.marker.held.since", holder, start))
                        .orElseGet(() -> Phrase.of("rollingrun.marker.held", holder)),
                Phrase.of("rollingrun.marker.held.detail"));
    }
}
