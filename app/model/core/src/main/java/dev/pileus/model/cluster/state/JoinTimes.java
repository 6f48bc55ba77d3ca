package dev.pileus.model.cluster.state;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// When the console first saw each server certificate that belongs to no member. A joining server
/// adds its certificate first, and the trust store keeps no time.
///
/// @param firstSeen by fingerprint
public record JoinTimes(Map<String, Instant> firstSeen) {
    /// How long a join may take from the certificate to the membership.
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    public static final ApiObserver OBSERVER =
            new ApiObserver() {
                @Override
                public Set<UnreadPart.Part> needs() {
                    return Set.of(UnreadPart.Part.CERTIFICATES);
                }

                @Override
                public Record observe(ServerApi api, ClusterImage image, InstantSource time) {
                    return seen(image, time.instant());
                }
            };

    public JoinTimes {
        firstSeen = Map.copyOf(firstSeen);
    }

    /// Returns the times that the image holds, with `now` for its new certificates.
    public static JoinTimes seen(ClusterImage image, Instant now) {
        var earlier = in(image);
        var times = new HashMap<String, Instant>();
        image.certificates().stream()
                .filter(one -> one.type().equals("server") && image.member(one.name()).isEmpty())
                .forEach(one ->
                        times.put(one.fingerprint(), earlier.getOrDefault(one.fingerprint(), now)));
        return new JoinTimes(times);
    }

    /// Returns since when the join of a server has made no progress; empty while it may still run.
    public static Optional<Instant> stalledSince(ClusterImage image, String server, Instant now) {
        var times = in(image);
        return image.certificates().stream()
                .filter(one -> one.type().equals("server") && one.name().equals(server))
                .map(one -> times.getOrDefault(one.fingerprint(), now))
                .max(Comparator.naturalOrder())
                .filter(since -> since.plus(PATIENCE).isBefore(now));
    }

    private static Map<String, Instant> in(ClusterImage image) {
        return image.observations().get(JoinTimes.class).map(JoinTimes::firstSeen).orElse(Map.of());
    }
}
