package dev.pileus.model.health.checks;

import dev.pileus.model.health.CheckCode;
import dev.pileus.model.hosts.services.HostServices;

/// Holds the check for each code. A check keeps no state.
final class CheckRegistry {
    private CheckRegistry() {}

    static HealthCheck of(CheckCode code) {
        return switch (code) {
            case MEMBER_OFFLINE -> new MemberOfflineCheck();
            case MEMBER_SILENT -> new MemberSilentCheck();
            case VERSION_SKEW -> new VersionSkewCheck();
            case FEW_VOTERS -> new FewVotersCheck();
            case NO_SPARE_VOTE -> new NoSpareVoteCheck();
            case VOTERS_TOGETHER -> new VotersTogetherCheck();
            case CERT_EXPIRY -> new CertExpiryCheck();
            case CERT_LEFTOVER -> new CertLeftoverCheck();
            case CERT_MISSING -> new CertMissingCheck();
            case TOKEN_FOREVER -> new TokenForeverCheck();
            case CLOCK_SKEW -> new ClockSkewCheck();
            case LEFT_EVACUATED -> new LeftEvacuatedCheck();
            case STRANDED -> new StrandedCheck();
            case NO_TARGET -> new NoTargetCheck();
            case WOULD_STOP -> new WouldStopCheck();
            case VM_NOT_LIVE -> new VmNotLiveCheck();
            case CPU_MIX -> new CpuMixCheck();
            case QEMU_SKEW -> new QemuSkewCheck();
            case HEALING -> new HealingCheck();
            case POOL_FULL -> new PoolFullCheck();
            case HALF_CREATED -> new HalfCreatedCheck();
            case AUTOSTART_FAILED -> new AutostartFailedCheck();
            case BACKUP_PINS -> new BackupPinsCheck();
            case PRIVILEGED -> new PrivilegedCheck();
            case METRICS_OPEN -> new MetricsOpenCheck();
            case CEPH_HEALTH -> new CephHealthCheck();
            case CEPH_HOSTS -> new HostServiceCheck(HostServices.CEPH);
            case OVN_DATABASES -> new HostServiceCheck(HostServices.OVN_DATABASES);
            case OVN_GATEWAYS -> new OvnGatewayCheck();
            case OTHER_SERVICES -> new HostServiceCheck(HostServices.OTHER);
            case BACKUPS -> new BackupsCheck();
            case LEFT_PAUSED -> new LeftPausedCheck();
            case UNFINISHED_MOVE -> new UnfinishedMoveCheck();
            case OPEN_WORK -> new OpenWorkCheck();
            case APART -> new ApartCheck();
            case STOPPED_ITSELF -> new StoppedItselfCheck();
            case ROLE_INACTIVE -> new RoleInactiveCheck();
            case MEMBERS_DIFFER -> new MembersDifferCheck();
        };
    }
}
