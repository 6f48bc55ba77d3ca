package dev.pileus.model.health;

import dev.pileus.model.hosts.services.HostServices;
import java.util.List;

/// Lists the health checks in the order of their reference page. A check keeps no state.
final class CheckRegistry {
    /// A new check is appended as `new Entry(new CheckId("CODE", closest), new CodeCheck())`.
    static final List<Entry> ALL =
            List.of(
                    released(CheckCode.MEMBER_OFFLINE, new MemberOfflineCheck()),
                    released(CheckCode.MEMBER_SILENT, new MemberSilentCheck()),
                    released(CheckCode.VERSION_SKEW, new VersionSkewCheck()),
                    released(CheckCode.FEW_VOTERS, new FewVotersCheck()),
                    released(CheckCode.NO_SPARE_VOTE, new NoSpareVoteCheck()),
                    released(CheckCode.VOTERS_TOGETHER, new VotersTogetherCheck()),
                    released(CheckCode.CERT_EXPIRY, new CertExpiryCheck()),
                    released(CheckCode.CERT_LEFTOVER, new CertLeftoverCheck()),
                    released(CheckCode.CERT_MISSING, new CertMissingCheck()),
                    released(CheckCode.TOKEN_FOREVER, new TokenForeverCheck()),
                    released(CheckCode.CLOCK_SKEW, new ClockSkewCheck()),
                    released(CheckCode.LEFT_EVACUATED, new LeftEvacuatedCheck()),
                    released(CheckCode.STRANDED, new StrandedCheck()),
                    released(CheckCode.NO_TARGET, new NoTargetCheck()),
                    released(CheckCode.WOULD_STOP, new WouldStopCheck()),
                    released(CheckCode.VM_NOT_LIVE, new VmNotLiveCheck()),
                    released(CheckCode.CPU_MIX, new CpuMixCheck()),
                    released(CheckCode.QEMU_SKEW, new QemuSkewCheck()),
                    released(CheckCode.HEALING, new HealingCheck()),
                    released(CheckCode.POOL_FULL, new PoolFullCheck()),
                    released(CheckCode.HALF_CREATED, new HalfCreatedCheck()),
                    released(CheckCode.AUTOSTART_FAILED, new AutostartFailedCheck()),
                    released(CheckCode.BACKUP_PINS, new BackupPinsCheck()),
                    released(CheckCode.PRIVILEGED, new PrivilegedCheck()),
                    released(CheckCode.METRICS_OPEN, new MetricsOpenCheck()),
                    released(CheckCode.CEPH_HEALTH, new CephHealthCheck()),
                    new Entry(
                            new CheckId("CEPH_HOSTS", CheckCode.CEPH_HEALTH),
                            new HostServiceCheck(HostServices.CEPH)),
                    new Entry(
                            new CheckId("OVN_DATABASES", CheckCode.CEPH_HEALTH),
                            new HostServiceCheck(HostServices.OVN_DATABASES)),
                    new Entry(
                            new CheckId("OVN_GATEWAYS", CheckCode.CEPH_HEALTH),
                            new OvnGatewayCheck()),
                    new Entry(
                            new CheckId("OTHER_SERVICES", CheckCode.CEPH_HEALTH),
                            new HostServiceCheck(HostServices.OTHER)),
                    new Entry(new CheckId("BACKUPS", CheckCode.BACKUP_PINS), new BackupsCheck()),
                    new Entry(
                            new CheckId("LEFT_PAUSED", CheckCode.AUTOSTART_FAILED),
                            new LeftPausedCheck()),
                    new Entry(new CheckId("APART", CheckCode.WOULD_STOP), new ApartCheck()));

    record Entry(CheckId id, HealthCheck check) {}

    private CheckRegistry() {}

    private static Entry released(CheckCode code, HealthCheck check) {
        return new Entry(CheckId.of(code), check);
    }
}
