package dev.pileus.model.health;

import dev.pileus.client.ServerApi;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.FreshImage;
import dev.pileus.model.store.UnreadPart.Part;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Runs the health checks. Their reports include muted findings until [MuteBook#apply] has filtered
/// them.
public final class HealthChecks {
    /// How long one member may take to answer one request.
    public static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(3);

    /// The parts of the `ClusterImage` that the health checks read.
    public static final Set<Part> PARTS =
            Set.copyOf(EnumSet.complementOf(EnumSet.of(Part.IMAGES, Part.PROFILES, Part.GROUPS)));

    /// Orders findings by descending severity. Within a severity `NO_SPARE_VOTE` comes first, since
    /// the risk to the database matters more than the member that causes it.
    private static final Comparator<Finding> ORDER =
            Comparator.comparing(Finding::severity)
                    .reversed()
                    .thenComparing(one -> one.code() != CheckCode.NO_SPARE_VOTE)
                    .thenComparing(Finding::code);

    private HealthChecks() {}

    /// Reads the cluster afresh, probes every member, and checks it. Blocks. What cannot be read is
    /// reported as unchecked, not thrown.
    public static HealthReport check(ClusterConnection connection, InstantSource time)
            throws InterruptedException {
        var api = connection.api();
        var image = FreshImage.read(api, PARTS, MEMBER_TIMEOUT, time);
        return check(api, image, CephSurvey.take(connection.cephServices(), image, time), time);
    }

    /// Queries the members afresh and runs the health checks on a given cluster state, for callers
    /// that also need that state. Does not ask Ceph. Blocks.
    ///
    /// @param image from [FreshImage#read], with at least [#PARTS]
    public static HealthReport check(ServerApi api, ClusterImage image, InstantSource time)
            throws InterruptedException {
        return check(api, image, new CephSurvey.Unasked(), time);
    }

    /// Queries the members afresh and runs the health checks on a given cluster state and Ceph
    /// status. Blocks.
    public static HealthReport check(
            ServerApi api, ClusterImage image, CephSurvey ceph, InstantSource time)
            throws InterruptedException {
        var survey = HealthSurvey.take(api, image, MEMBER_TIMEOUT, time);
        var unavailable = new Surveyor(api, MEMBER_TIMEOUT, time).unavailable(image);
        return evaluate(image, survey.with(ceph), unavailable, time.instant());
    }

    /// Runs the health checks on data that has already been read, without asking a server. Takes
    /// time linear in members and instances.
    public static HealthReport evaluate(ClusterImage image, HealthSurvey survey, Instant now) {
        return evaluate(image, survey, UnavailableNames.NONE, now);
    }

    static HealthReport evaluate(
            ClusterImage image, HealthSurvey survey, UnavailableNames unavailable, Instant now) {
        var findings = new ArrayList<Finding>();
        var unchecked = new ArrayList<HealthReport.Skipped>();
        var passed = new ArrayList<CheckCode>();
        var notApplicable = new ArrayList<HealthReport.Skipped>();
        for (var code : CheckCode.values()) {
            var run = new CheckRun(code, image, survey, unavailable, now);
            checkFor(code).run(run);
            findings.addAll(run.findings());
            run.gap().ifPresent(reason -> unchecked.add(new HealthReport.Skipped(code, reason)));
            if (run.findings().isEmpty() && run.gap().isEmpty()) {
                run.exemption()
                        .ifPresentOrElse(
                                reason -> notApplicable.add(new HealthReport.Skipped(code, reason)),
                                () -> passed.add(code));
            }
        }
        findings.sort(ORDER);
        return new HealthReport(
                now,
                findings,
                unchecked,
                passed,
                notApplicable,
                List.of(),
                DomainCapacity.of(image));
    }

    private static HealthCheck checkFor(CheckCode code) {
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
        };
    }
}
