package dev.pileus.model.health.survey;

import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;

/// The result of asking the Ceph that Pileus has set up for its status.
public sealed interface CephSurvey {
    /// Ceph was not asked, or the cluster has no Ceph that Pileus has set up.
    record Unasked() implements CephSurvey {}

    /// The status request failed: no member's Ceph service answered, or the Ceph monitors did not.
    record Failed(Notice why) implements CephSurvey {}

    record Answered(CephStatus status, Instant at) implements CephSurvey {}

    /// Reads Ceph's status through the first member that answers, if any member takes part in Ceph.
    /// Blocks.
    static CephSurvey take(CephServices services, ClusterImage image, InstantSource time) {
        var members =
                image.members().stream()
                        .filter(MemberImage::hasManagedCeph)
                        .sorted(Comparator.comparing(MemberImage::isSilent))
                        .map(MemberImage::member)
                        .toList();
        if (members.isEmpty()) {
            return new Unasked();
        }
        try (var host = services.openAny(members)) {
            return new Answered(host.cephAdmin().status(), time.instant());
        } catch (CloudException e) {
            return new Failed(e.notice());
        }
    }
}
