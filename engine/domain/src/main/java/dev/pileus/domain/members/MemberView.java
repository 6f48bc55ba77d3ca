package dev.pileus.domain.members;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberRole;
import dev.pileus.domain.config.ListenAddress;
import dev.pileus.domain.members.roles.DatabaseRole;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Builds the REST representation of members from their rows, liveness and database roles.
record MemberView(
        UpgradeProgress upgrade,
        DatabaseRoles roles,
        Liveness liveness,
        Duration offlineThreshold) {
    ClusterMember shown(Member member) {
        var condition = MemberCondition.of(member, upgrade, liveness, offlineThreshold);
        return new ClusterMember(
                member.name(),
                "https://" + ListenAddress.normalize(member.address()),
                roles.of(member.id()) != DatabaseRole.SPARE,
                condition.status(),
                condition.message(),
                member.architecture().word(),
                rolesOf(member),
                member.failureDomain(),
                member.description(),
                member.config(),
                member.groups());
    }

    private List<String> rolesOf(Member member) {
        var shown = new ArrayList<String>();
        if (roles.isLeader(member.id())) {
            shown.add(MemberRole.LEADER);
        }
        switch (roles.of(member.id())) {
            case VOTER -> shown.add(MemberRole.VOTER);
            case STANDBY -> shown.add(MemberRole.STANDBY);
            case SPARE -> {}
        }
        shown.addAll(member.roles());
        return shown;
    }

    /// A member's status and status message (contract 9.2).
    record MemberCondition(String status, String message) {
        private static final String MAINTENANCE = "Unavailable due to maintenance";
        private static final DateTimeFormatter MOMENT =
                DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xx", Locale.ROOT)
                        .withZone(ZoneOffset.UTC);

        /// Derives the status. Maintenance takes precedence over Offline, and Offline over Blocked.
        static MemberCondition of(
                Member member,
                UpgradeProgress upgrade,
                Liveness liveness,
                Duration offlineThreshold) {
            return switch (member.phase()) {
                case EVACUATED -> new MemberCondition("Evacuated", MAINTENANCE);
                case EVACUATING -> new MemberCondition("Evacuating", MAINTENANCE);
                case RESTORING -> new MemberCondition("Restoring", MAINTENANCE);
                case CREATED, PENDING -> {
                    if (!liveness.isOnline(member.id(), offlineThreshold)) {
                        yield new MemberCondition(
                                "Offline",
                                silence(
                                        liveness.silence(member.id()),
                                        liveness.lastHeard(member.id())));
                    }
                    yield ofAnswering(member, upgrade);
                }
            };
        }

        /// Returns the status of a member that responds to heartbeats: Blocked if a schema version
        /// mismatch keeps it from serving requests, otherwise Online.
        private static MemberCondition ofAnswering(Member member, UpgradeProgress upgrade) {
            if (upgrade.isWaiting(member)) {
                return new MemberCondition(
                        "Blocked", upgrade.waitingMessage(member.version().schema()));
            }
            return new MemberCondition(
                    upgrade.isLeftBehind(member) ? "Blocked" : "Online",
                    upgrade.isBehind(member)
                            ? "Needs updating to newer version"
                            : "Fully operational");
        }

        private static String silence(Duration silence, Instant since) {
            return "No heartbeat for %s (%s)"
                    .formatted(
                            spoken(silence), MOMENT.format(since.truncatedTo(ChronoUnit.SECONDS)));
        }

        /// Formats a duration as `43s`, `2m31s` or `1h0m5s`.
        private static String spoken(Duration duration) {
            var seconds = Math.max(0, Math.round(duration.toMillis() / 1000.0));
            var hours = seconds / 3600;
            var minutes = seconds / 60 % 60;
            var rest = seconds % 60 + "s";
            if (hours > 0) {
                return hours + "h" + minutes + "m" + rest;
            }
            return minutes > 0 ? minutes + "m" + rest : rest;
        }
    }
}
