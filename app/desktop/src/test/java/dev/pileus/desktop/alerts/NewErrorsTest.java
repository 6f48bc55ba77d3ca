package dev.pileus.desktop.alerts;

import static dev.pileus.model.health.CheckCode.CEPH_HEALTH;
import static dev.pileus.model.health.CheckCode.MEMBER_OFFLINE;
import static dev.pileus.model.health.CheckCode.MEMBER_SILENT;
import static dev.pileus.model.health.CheckCode.NO_SPARE_VOTE;
import static dev.pileus.model.health.CheckCode.POOL_FULL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NewErrorsTest {
    private static final Phrase TEXT = Phrase.verbatim("text");
    private static final Finding OFFLINE = error(MEMBER_OFFLINE, "m2", 0);

    private final NewErrors errors = new NewErrors();
    private Set<CheckCode> unchecked = Set.of();

    @Test
    void reportsAnErrorOnceAndNotThoseOfTheOpening() {
        var later = error(MEMBER_OFFLINE, "m3", 0);

        assertThat(at(0, OFFLINE)).isEmpty();
        assertThat(at(1, OFFLINE, later)).containsExactly(later);
        assertThat(at(2, OFFLINE, later)).isEmpty();
    }

    @Test
    void takesTheLateFirstAnswerOfACheckAsPartOfTheOpening() {
        unchecked = Set.of(CEPH_HEALTH);
        at(0);
        unchecked = Set.of();

        assertThat(at(1, error(CEPH_HEALTH, "OSD_DOWN", 0))).isEmpty();
    }

    @Test
    void reportsTheErrorsOfACheckThatNeverCompletes() {
        unchecked = Set.of(POOL_FULL);
        var full = error(POOL_FULL, "data@m1", 96);
        at(0);
        at(2);

        assertThat(at(3, full)).containsExactly(full);
        assertThat(at(4, error(POOL_FULL, "data@m1", 97))).isEmpty();
    }

    @Test
    void reportsAFlappingErrorAgainOnlyAfterALongRest() {
        at(0);
        assertThat(errors.announce(at(1, OFFLINE))).isTrue();
        for (int minute = 10; minute < 100; minute += 20) {
            at(minute);
            assertThat(at(minute + 10, OFFLINE)).isEmpty();
        }
        at(131);

        assertThat(at(132, OFFLINE)).containsExactly(OFFLINE);
    }

    @Test
    void reportsAnErrorAgainThatWasTooShortToBeAnnounced() {
        at(0);
        var brief = at(1, OFFLINE);
        at(2);

        assertThat(errors.announce(brief)).isFalse();
        assertThat(at(3, OFFLINE)).containsExactly(OFFLINE);
    }

    @Test
    void reportsAnErrorAgainThatTheUserHadMended() {
        at(0);
        errors.announce(at(1, OFFLINE));
        errors.forgetAnnouncements();

        assertThat(at(2, OFFLINE)).isEmpty();
        at(3);
        assertThat(at(4, OFFLINE)).containsExactly(OFFLINE);
    }

    @Test
    void remembersAnErrorWhileItsCheckCannotRun() {
        at(0, OFFLINE);
        unchecked = Set.of(CheckCode.values());
        at(600);
        unchecked = Set.of();

        assertThat(at(601, OFFLINE)).isEmpty();
    }

    @Test
    void reportsASilentMemberOnlyOnceThoughItTurnsOffline() {
        var silent = error(MEMBER_SILENT, "m2", 0);
        at(0);

        assertThat(at(1, silent)).containsExactly(silent);
        assertThat(at(2, OFFLINE)).isEmpty();
        assertThat(errors.announce(List.of(silent))).isTrue();
    }

    @Test
    void reportsTheLossOfAQuorumThatWasTightAlready() {
        var lost = error(NO_SPARE_VOTE, Finding.CLUSTER, 1);
        at(0, error(NO_SPARE_VOTE, Finding.CLUSTER, 0));

        assertThat(at(1, lost)).containsExactly(lost);
    }

    @Test
    void reportsAWarningOnlyWhenItBecomesAnError() {
        var full = error(POOL_FULL, "data", 96);
        at(0);

        assertThat(at(1, finding(POOL_FULL, Severity.WARNING, "data", 85))).isEmpty();
        assertThat(at(2, full)).containsExactly(full);
    }

    private List<Finding> at(int minute, Finding... findings) {
        var passed =
                Stream.of(CheckCode.values())
                        .filter(code -> !unchecked.contains(code))
                        .filter(code ->
                                Stream.of(findings).noneMatch(found -> found.code() == code))
                        .toList();
        var report =
                new HealthReport(
                        Instant.EPOCH.plus(Duration.ofMinutes(minute)),
                        List.of(findings),
                        unchecked.stream()
                                .map(code -> new HealthReport.Skipped(code, TEXT))
                                .toList(),
                        passed,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());
        return errors.accept(report, true);
    }

    private static Finding error(CheckCode code, String subject, long magnitude) {
        return finding(code, Severity.ERROR, subject, magnitude);
    }

    private static Finding finding(
            CheckCode code, Severity severity, String subject, long magnitude) {
        return new Finding(
                code,
                severity,
                subject,
                magnitude,
                TEXT,
                TEXT,
                Remedy.open(TEXT, Remedy.Page.MAP),
                List.of());
    }
}
