package dev.pileus.model.repair.certificates;

import static dev.pileus.model.repair.certificates.MemberCertificatePlan.KEY;

import dev.pileus.api.Certificate;
import dev.pileus.base.PackagedText;
import dev.pileus.base.Retry;
import dev.pileus.base.ShellWords;
import dev.pileus.client.CertificateCalls;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.DaemonUnit;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.wayout.DaemonRestart;
import dev.pileus.model.repair.wayout.HostRepairSteps;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.net.HttpURLConnection;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Carries out the steps of a renewal. Its whole state is the folder that `member-certificate.sh`
/// keeps on the host, so each step can be repeated, from any console. Both certificates are trusted
/// from before the files change until the daemon has come back. All methods that reach the host or
/// the cluster block.
///
/// @param member as it was read for the plan, with its host and certificate
record MemberCertificateRenewal(DiagnosisService service, MemberReading member) {
    private static final String SCRIPT =
            PackagedText.read(MemberCertificateRenewal.class, "member-certificate.sh");
    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// Outlasts a member whose clock is behind, for which the certificate is not valid yet.
    private static final Retry UNTIL_VALID =
            Retry.every(POLL_INTERVAL).within(Duration.ofSeconds(15));

    /// The steps, in their order.
    enum Action {
        STAGE,
        STOP,
        TRUST,
        INSTALL,
        RESTART,
        RETIRE
    }

    private record Certificates(X509Certificate old, X509Certificate next) {}

    private record ActionTask(MemberCertificateRenewal renewal, Action action) implements Task {
        @Override
        public void run(StepContext context) {
            var trustStore = context.server().certificates();
            var finding =
                    switch (action) {
                        case STAGE -> renewal.stage();
                        case STOP -> renewal.stop();
                        case TRUST -> renewal.trust(trustStore);
                        case INSTALL -> renewal.install();
                        case RESTART -> renewal.restartOrRevert(trustStore);
                        case RETIRE -> renewal.retire(trustStore);
                    };
            context.readBack().found(finding);
        }
    }

    Task task(Action action) {
        return new ActionTask(this, action);
    }

    HostState state() {
        return member.state().orElseThrow();
    }

    X509Certificate certificate() {
        return state().serverCertificate().orElseThrow();
    }

    boolean isSnap() {
        return state().unit().filter(DaemonUnit::isSnap).isPresent();
    }

    List<MemberReading> others(ClusterEvidence evidence) {
        return evidence.members().stream()
                .filter(other -> !other.name().equals(member.name()))
                .toList();
    }

    private ResultFinding stage() {
        script("stage", MemberCertificates.subjectOfRenewal(certificate()));
        return ResultFinding.holds();
    }

    private ResultFinding stop() {
        if (!isStopped(host(requireOthers(read(), true)))) {
            run(state().unit().orElseThrow().forcedStopCommand(), "");
        }
        var now = Retry.every(POLL_INTERVAL).within(RETURN_TIMEOUT).poll(this::read, this::isAway);
        requireOthers(now, false);
        return ResultFinding.holds();
    }

    private boolean isAway(ClusterEvidence now) {
        return isStopped(host(now)) && others(now).stream().allMatch(MemberReading::isUp);
    }

    /// Logs in to every other member with the new pair, since Incus and LXD can store a certificate
    /// without loading it. An update of the entry makes them load it.
    private ResultFinding trust(CertificateCalls trustStore) {
        var others = others(requireOthers(read(), false));
        var next = staged().next();
        if (!isTrusted(next, trustStore)) {
            UNTIL_VALID.run(
                    () -> trustStore.addMember(member.name(), next),
                    ClientException.class,
                    ClientException::isBadRequest);
        }
        if (!refusing(others).isEmpty()) {
            var fingerprint = Fingerprint.of(next).hex();
            trustStore.restrict(fingerprint, false, List.of(), trustStore.get(fingerprint).etag());
            var refusing = UNTIL_VALID.poll(() -> refusing(others), List::isEmpty);
            if (!refusing.isEmpty()) {
                throw new FailedException(Phrase.of(KEY + "refused", String.join(", ", refusing)));
            }
        }
        return ResultFinding.holds();
    }

    private List<String> refusing(List<MemberReading> others) {
        var addresses = others.stream().map(MemberCertificateRenewal::address);
        var accepting =
                script(Stream.concat(Stream.of("log-in"), addresses).toArray(String[]::new))
                        .lines()
                        .toList();
        return others.stream()
                .filter(other -> !accepting.contains(address(other)))
                .map(MemberReading::name)
                .toList();
    }

    private static String address(MemberReading other) {
        return other.address().orElseThrow().toString();
    }

    private ResultFinding install() {
        script("use", "new");
        return ResultFinding.holds();
    }

    /// Ignores a cancellation, which could leave the member down.
    private ResultFinding restartOrRevert(CertificateCalls trustStore) {
        var staged = staged();
        var before = requireOthers(read(), false);
        boolean canRevert = !before.hasExpired(staged.old()) && isTrusted(staged.old(), trustStore);
        if (restart(before, staged.next())) {
            return ResultFinding.holds();
        }
        var failed = Phrase.of(KEY + "notBack", member.name());
        if (!canRevert) {
            throw new FailedException(failed, Phrase.of(KEY + "notBack.kept"));
        }
        script("use", "old");
        if (!restart(read(), staged.old())) {
            throw new FailedException(failed, Phrase.of(KEY + "notBack.down"));
        }
        distrust(staged.next(), trustStore);
        script("discard");
        throw new FailedException(failed, Phrase.of(KEY + "notBack.reverted"));
    }

    /// Restarts the daemon, and returns whether a new process serves with the certificate.
    private boolean restart(ClusterEvidence before, X509Certificate installed) {
        var reading =
                before.member(member.name())
                        .filter(found -> found.state().flatMap(HostState::unit).isPresent())
                        .orElseThrow(this::hostLost);
        return DaemonRestart.run(service, reading, now -> servesWith(installed, now)).isPresent();
    }

    private boolean servesWith(X509Certificate installed, ClusterEvidence now) {
        return host(now).flatMap(HostState::serverCertificate).equals(Optional.of(installed))
                && now.member(member.name()).filter(MemberReading::isUp).isPresent();
    }

    private static boolean isStopped(Optional<HostState> host) {
        return host.filter(HostState::isStopped).isPresent();
    }

    private FailedException hostLost() {
        return new FailedException(Phrase.of("diagnosis.obstacle.host", member.name()));
    }

    private ResultFinding retire(CertificateCalls trustStore) {
        var staged = staged();
        var refusal = distrust(staged.old(), trustStore);
        script("discard");
        var old = Fingerprint.of(staged.old()).shortForm();
        var end = new Phrase.Day(staged.next().getNotAfter().toInstant());
        return refusal.map(words -> ResultFinding.noted(Phrase.of(KEY + "oldStays", old, words)))
                .orElse(ResultFinding.holds(Phrase.of(KEY + "validUntil", end)));
    }

    /// Deletes by fingerprint, since after a rename an entry with the member's name can be
    /// another's.
    ///
    /// @return the refusal of a server that deletes no member's entry, as recent versions of LXD
    private static Optional<Phrase> distrust(X509Certificate unused, CertificateCalls trustStore) {
        try {
            if (isTrusted(unused, trustStore)) {
                trustStore.delete(Fingerprint.of(unused).hex());
            }
            return Optional.empty();
        } catch (ClientException failure) {
            if (failure.isBadRequest() || failure.isRefusal(HttpURLConnection.HTTP_FORBIDDEN)) {
                return Optional.of(ErrorTexts.of(failure));
            }
            throw failure;
        }
    }

    private static boolean isTrusted(X509Certificate certificate, CertificateCalls trustStore) {
        return trustStore.list().stream()
                .filter(MemberCertificates::isOfServer)
                .map(Certificate::fingerprint)
                .anyMatch(Fingerprint.of(certificate).hex()::equals);
    }

    private ClusterEvidence read() {
        return service.evidence(member.name());
    }

    private Optional<HostState> host(ClusterEvidence evidence) {
        return evidence.member(member.name()).flatMap(MemberReading::state);
    }

    private ClusterEvidence requireOthers(ClusterEvidence now, boolean expired) {
        var absent = MemberCertificatePlan.absentOthers(this, expired, now);
        if (!now.roster().hasLeader()) {
            throw new FailedException(Phrase.of(KEY + "stop.unlisted", member.name()));
        }
        if (!absent.isEmpty()) {
            throw new FailedException(MemberCertificatePlan.offline(absent).sentences());
        }
        return now;
    }

    private Certificates staged() {
        try {
            var found = PemCertificates.parse(script("show"));
            return new Certificates(found.getFirst(), found.getLast());
        } catch (CertificateException unreadable) {
            throw new FailedException(Phrase.of(KEY + "stop.unreadable", member.name()));
        }
    }

    private String script(String... arguments) {
        var words =
                Stream.concat(Stream.of(state().directory()), Stream.of(arguments))
                        .map(ShellWords::quoted)
                        .collect(Collectors.joining(" "));
        return run("sh -s", "set -- %s\n{\n%s\n} < /dev/null\n".formatted(words, SCRIPT));
    }

    private String run(String command, String input) {
        return HostRepairSteps.run(service, member, command, input);
    }
}
