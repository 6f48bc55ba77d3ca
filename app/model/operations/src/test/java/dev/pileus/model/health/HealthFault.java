package dev.pileus.model.health;

import java.util.List;

/// The states that [HealthFaultsIT] provokes and records, each with all its findings.
enum HealthFault {
    NONE,
    BAD_SETTINGS(
            "VOTERS_TOGETHER warning default",
            "CERT_EXPIRY warning ending",
            "CERT_EXPIRY note brief",
            "CERT_LEFTOVER warning gone",
            "TOKEN_FOREVER warning guest",
            "HEALING warning cluster",
            "METRICS_OPEN warning cluster"),
    TIED_INSTANCES(
            "NO_TARGET error lonely",
            "WOULD_STOP note shop/tied",
            "BACKUP_PINS note shop/tied",
            "PRIVILEGED warning lonely",
            "PRIVILEGED warning shop/tied"),
    UNFINISHED(
            "HALF_CREATED error pool:half",
            "HALF_CREATED error pool:broken",
            "HALF_CREATED error network:half",
            "HALF_CREATED error network:broken"),
    FULL_POOL("POOL_FULL warning small@m1", "POOL_FULL error small@m2", "POOL_FULL error small@m3"),
    FAILED_BOOT(
            "HALF_CREATED error pool@m3",
            "HALF_CREATED error network@m3",
            "AUTOSTART_FAILED warning shop/db",
            "AUTOSTART_FAILED warning waiting"),
    REPAIRED_BOOT,
    EVACUATING,
    /// The member is Online again once its daemon has restarted.
    INTERRUPTED_EVACUATION,
    EVACUATED("LEFT_EVACUATED warning m2"),
    HUNG_IN_MAINTENANCE("MEMBER_SILENT error m2", "NO_SPARE_VOTE error cluster"),
    STRANDED("STRANDED warning m2"),
    JUST_CRASHED("MEMBER_SILENT error m3", "NO_SPARE_VOTE error cluster"),
    OFFLINE("MEMBER_OFFLINE error m3", "NO_SPARE_VOTE error cluster"),
    FAST_CLOCK("CLOCK_SKEW warning m3"),
    FAST_CLOCK_WARNED("CLOCK_SKEW warning m3"),
    UNLIKE_HOSTS("VM_NOT_LIVE note vm", "CPU_MIX warning default", "QEMU_SKEW warning lxc"),
    DATABASE_CLIENT("FEW_VOTERS warning cluster"),
    /// Incus 7 renames the certificate as well.
    RENAMED,
    FORMER_NAME("CERT_MISSING warning m9", "CERT_LEFTOVER warning m3"),
    UNTRUSTED("CERT_MISSING error m9"),
    NO_HEARTBEATS("MEMBER_OFFLINE error cluster"),
    /// The newer m3 waits for the others, and answers no request meanwhile.
    HALF_UPGRADED(
            "MEMBER_SILENT error m3",
            "NO_SPARE_VOTE error cluster",
            "VERSION_SKEW error m1",
            "VERSION_SKEW error m2"),
    NO_QUORUM("NO_SPARE_VOTE error cluster"),
    CEPH_POOLS("FEW_VOTERS warning cluster", "HEALING note cluster", "POOL_FULL error remote");

    private final String findings;

    HealthFault(String... findings) {
        this.findings = String.join("\n", findings);
    }

    List<String> findings() {
        return findings.lines().sorted().toList();
    }

    /// Lists a report's findings likewise. Leaves out the default pool, since the disk of the
    /// machine that holds it may be full.
    static List<String> findings(HealthReport report) {
        return report.findings().stream()
                .map(one -> one.code() + " " + one.severity().word() + " " + one.subject())
                .map(line -> line.replaceAll("@\\p{XDigit}{12}", ""))
                .filter(line -> !line.matches("POOL_FULL .* default@.*"))
                .sorted()
                .toList();
    }
}
