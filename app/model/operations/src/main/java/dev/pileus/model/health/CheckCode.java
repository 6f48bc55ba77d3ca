package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;

/// The health checks. The names are stable: scripts and stored mutes use them. They run in this
/// order, which is that of their reference page.
public enum CheckCode {
    MEMBER_OFFLINE,
    MEMBER_SILENT,
    VERSION_SKEW,
    FEW_VOTERS,
    NO_SPARE_VOTE,
    VOTERS_TOGETHER,
    CERT_EXPIRY,
    CERT_LEFTOVER,
    CERT_MISSING,
    TOKEN_FOREVER,
    CLOCK_SKEW,
    LEFT_EVACUATED,
    STRANDED,
    NO_TARGET,
    WOULD_STOP,
    VM_NOT_LIVE,
    CPU_MIX,
    QEMU_SKEW,
    HEALING,
    POOL_FULL,
    HALF_CREATED,
    AUTOSTART_FAILED,
    BACKUP_PINS,
    PRIVILEGED,
    METRICS_OPEN,
    CEPH_HEALTH,
    CEPH_HOSTS,
    OVN_DATABASES,
    OVN_GATEWAYS,
    OTHER_SERVICES,
    BACKUPS,
    LEFT_PAUSED,
    APART,
    UNFINISHED_MOVE,
    OPEN_WORK,
    STOPPED_ITSELF,
    ROLE_INACTIVE,
    MEMBERS_DIFFER;

    /// Returns what the check looks for, such as "Offline members".
    public Phrase title() {
        return Phrase.of("health.title." + name());
    }
}
