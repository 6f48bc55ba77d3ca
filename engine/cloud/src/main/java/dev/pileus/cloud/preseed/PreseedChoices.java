package dev.pileus.cloud.preseed;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.CloudProposal;
import dev.pileus.cloud.plan.Survey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The set-up spec that results from applying a preseed to the discovered servers. The disks in the
/// spec count as confirmed for erasing.
///
/// @param notices the problems found; an error forbids the set-up
public record PreseedChoices(CloudSpec spec, List<Notice> notices) {
    public PreseedChoices {
        notices = List.copyOf(notices);
    }

    /// Applies the preseed's values over the proposed defaults, which also carry the id of an
    /// unfinished set-up.
    ///
    /// @param survey the inspected servers; each must be listed in the preseed and must have
    ///   answered
    public static PreseedChoices of(CloudPreseed preseed, Survey survey, String newId) {
        var notices = new ArrayList<Notice>();
        var proposal = CloudProposal.of(survey, newId);
        var disks = new PreseedDisks(preseed.filters(), survey.unfinished().isPresent(), notices);
        var members = new ArrayList<CloudSpec.Member>();
        for (var proposed : proposal.members()) {
            var host = survey.server(proposed.name()).orElseThrow().report().orElseThrow();
            members.add(member(preseed, host, proposed, disks));
        }
        disks.checkUsed(preseed.systems());
        disks.checkCounts();
        var spec = proposal.withMembers(members);
        if (survey.existing().isPresent()) {
            notices.addAll(conflictsWithCluster(preseed, spec));
            return new PreseedChoices(spec, notices);
        }
        if (!hasOsds(spec) && preseed.ceph().isGiven()) {
            notices.add(Notice.error("preseed.ceph.no-disks"));
        }
        var ceph = ceph(preseed.ceph(), CloudProposal.defaultCeph(survey));
        var network =
                preseed.network()
                        .map(one ->
                                one.underlay().isEmpty()
                                        ? CloudProposal.network(survey, one.kind())
                                        : one);
        return new PreseedChoices(
                spec.withLocalDriver(localDriver(preseed).orElse(spec.localDriver()))
                        .withCeph(hasOsds(spec) ? Optional.of(ceph) : Optional.empty())
                        .withNetwork(network.orElse(spec.network())),
                notices);
    }

    private static CloudSpec.Member member(
            CloudPreseed preseed, HostReport host, CloudSpec.Member proposed, PreseedDisks disks) {
        var system = preseed.system(host.name()).orElseThrow();
        return disks.choose(system, host, proposed)
                .withFailureDomain(system.failureDomain())
                .withUplink(system.uplink().isEmpty() ? proposed.uplink() : system.uplink());
    }

    private static CloudSpec.Ceph ceph(CloudPreseed.Ceph given, CloudSpec.Ceph usual) {
        return new CloudSpec.Ceph(
                given.cephfs().orElse(false),
                given.publicNetwork().isEmpty() ? usual.publicNetwork() : given.publicNetwork(),
                given.internalNetwork(),
                given.healAfter().orElse(usual.healAfter()));
    }

    private static List<Notice> conflictsWithCluster(CloudPreseed preseed, CloudSpec spec) {
        var conflicts = new ArrayList<Notice>();
        if (hasOsds(spec) && spec.ceph().isEmpty()) {
            conflicts.add(Notice.error("preseed.ceph.absent"));
        }
        if (localDriver(preseed).filter(given -> !given.equals(spec.localDriver())).isPresent()) {
            var actual = spec.localDriver().isEmpty() ? CloudPreseed.NO_POOL : spec.localDriver();
            conflicts.add(
                    Notice.error("preseed.differs", "local_driver", preseed.localDriver(), actual));
        }
        var actual = PreseedWriter.type(spec.network().kind());
        preseed.network()
                .map(network -> PreseedWriter.type(network.kind()))
                .filter(given -> !given.equals(actual))
                .ifPresent(given ->
                        conflicts.add(Notice.error("preseed.differs", "network", given, actual)));
        return conflicts;
    }

    private static Optional<String> localDriver(CloudPreseed preseed) {
        return Optional.of(preseed.localDriver())
                .filter(driver -> !driver.isEmpty())
                .map(driver -> driver.equals(CloudPreseed.NO_POOL) ? "" : driver);
    }

    private static boolean hasOsds(CloudSpec spec) {
        return spec.members().stream().anyMatch(member -> !member.osds().isEmpty());
    }
}
