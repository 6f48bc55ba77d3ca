package dev.pileus.cloud.plan;

import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Feature;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Decides what the servers' versions of Linux, ZFS and Ceph mean for a set-up.
record VersionRules(Survey survey) {
    /// Returns whether a server's Pileus is recent enough to check its storage.
    static boolean checksStorage(HostReport report) {
        return report.reports(Feature.USES_AES256K_KEYS);
    }

    /// Returns why a server that has ZFS must not get a new ZFS pool. A cluster that has one
    /// already can be finished and extended, with a caution.
    Optional<Notice> zfsObstacle(HostReport report) {
        return known(report, Feature.ZFS_IDMAP)
                .filter(_ ->
                        survey.existing().or(survey::begun).stream()
                                .flatMap(facts -> facts.pools().stream())
                                .noneMatch(pool -> pool.driver().equals("zfs")));
    }

    /// Returns an error for each server that cannot use the cluster's key. An existing Ceph keeps
    /// its key through upgrades; a new one may get it from any of the servers.
    List<Notice> keyObstacles() {
        boolean aes256k =
                survey.target()
                        .flatMap(Survey.Target::ceph)
                        .map(ceph -> CephSetup.CephAccess.isAes256k(ceph.access().adminKey()))
                        .orElseGet(() -> !limits(Feature.CEPH, Feature.CREATES_AES_KEYS).isEmpty());
        return aes256k ? limits(Feature.CEPH, Feature.USES_AES256K_KEYS) : List.of();
    }

    List<Notice> cephfsLimits() {
        return limits(Feature.CEPHFS, Feature.CEPHFS_IDMAP);
    }

    List<Notice> cautions(CloudSpec spec) {
        var cautions = new ArrayList<Notice>();
        if (spec.localDriver().equals("zfs")) {
            for (var why : limits("zfs", Feature.ZFS_IDMAP)) {
                cautions.add(
                        new Notice(
                                Notice.Level.WARNING, why.key(), why.arguments(), why.subject()));
            }
        }
        if (spec.ceph().filter(CloudSpec.Ceph::cephfs).isPresent()) {
            cautions.addAll(cephfsLimits());
        }
        var older =
                survey.reports().stream()
                        .filter(report -> report.daemon().isPresent() && !checksStorage(report))
                        .map(HostReport::name)
                        .toList();
        if (!older.isEmpty()) {
            cautions.add(Notice.warning("plan.caution.unchecked", NameList.some(older)));
        }
        return cautions;
    }

    /// Returns why servers that have a driver lack one of its features, each reason once.
    private List<Notice> limits(String driver, String feature) {
        var servers = new LinkedHashMap<Notice, List<String>>();
        for (var report : survey.reports()) {
            known(report, feature)
                    .filter(_ -> report.lacks(driver).isEmpty())
                    .ifPresent(why ->
                            servers.computeIfAbsent(why, _ -> new ArrayList<>())
                                    .add(report.name()));
        }
        return servers.entrySet().stream()
                .map(one -> one.getKey().about(NameList.some(one.getValue())))
                .toList();
    }

    private static Optional<Notice> known(HostReport report, String feature) {
        return report.lacks(feature).filter(_ -> report.reports(feature));
    }
}
