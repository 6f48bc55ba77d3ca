package dev.pileus.model.health.survey;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The data that the health checks need beyond the `ClusterImage`: details from each member, backup
/// counts and Ceph's status.
///
/// @param members by name, for those that were asked; a standalone server has the empty name
/// @param backups the number of stored backups of each instance that could be asked
public record HealthSurvey(
        Map<String, MemberFacts> members, Map<InstanceKey, Integer> backups, CephSurvey ceph) {
    /// The empty survey, used before any member has been queried.
    public static final HealthSurvey NONE = new HealthSurvey(Map.of(), Map.of());

    public HealthSurvey {
        members = Map.copyOf(members);
        backups = Collections.unmodifiableMap(new HashMap<>(backups));
    }

    /// Creates a survey in which Ceph has not been asked.
    public HealthSurvey(Map<String, MemberFacts> members, Map<InstanceKey, Integer> backups) {
        this(members, backups, new CephSurvey.Unasked());
    }

    public HealthSurvey with(CephSurvey answer) {
        return new HealthSurvey(members, backups, answer);
    }

    /// Queries every member that is not known to be unresponsive, a few at a time. Where backups
    /// prevent moves between members, also counts the instances' backups. Blocks.
    ///
    /// @param timeout for each request
    public static HealthSurvey take(
            ServerApi api, ClusterImage image, Duration timeout, InstantSource time)
            throws InterruptedException {
        return take(new Surveyor(api, timeout, time), image);
    }

    /// Does the same without the requests about each member's networks, which yield no error. For a
    /// caller that polls.
    public static HealthSurvey takeWithoutNetworks(
            ServerApi api, ClusterImage image, Duration timeout, InstantSource time)
            throws InterruptedException {
        return take(new Surveyor(api, timeout, time, 0), image);
    }

    private static HealthSurvey take(Surveyor surveyor, ClusterImage image)
            throws InterruptedException {
        if (!(image.link() instanceof Link.Connected) || !image.isRead()) {
            return NONE;
        }
        return new HealthSurvey(surveyor.members(image, subjects(image)), surveyor.backups(image));
    }

    public Optional<MemberFacts> member(String name) {
        return Optional.ofNullable(members.get(name));
    }

    /// Returns the names of the members to survey, which are the keys of [#members]; a single empty
    /// name for a standalone server.
    public static List<String> subjects(ClusterImage image) {
        return image.members().isEmpty() ? List.of("") : image.memberNames();
    }
}
