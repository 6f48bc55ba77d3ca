package dev.pileus.model.settings.certificates;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ServerChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.settings.SettingsPlan;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Authority;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes the ACME keys, and follows the cluster to the certificate that it obtains. The console
/// trusts the authority for the domain from before the write, so that neither this certificate nor
/// a renewal locks it out.
///
/// @param before the fingerprint of the current cluster certificate
/// @param tokens the unused tokens that the new certificate outdates
public record AcmeChange(
        AcmeRequest request,
        String before,
        SettingsPlan settings,
        List<Remark> obstacles,
        Optional<CertificateCheck.Tokens> tokens,
        Client client)
        implements StepPlan {
    /// The server answers the write only after the challenge, which takes minutes with DNS-01.
    private static final Duration ISSUE_TIMEOUT = Duration.ofMinutes(10);

    /// Limits the wait for a server that obtains the certificate after it has answered.
    private static final Duration SWITCH_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    public AcmeChange {
        obstacles = List.copyOf(obstacles);
    }

    /// What the requesting connection accepts before the change, and the means to change that.
    public record Client(Optional<Fingerprint> pin, Authority authority, Pins pins) {}

    /// Sets the certificates that the open connection and the saved ones accept.
    @FunctionalInterface
    public interface Pins {
        void set(Optional<Fingerprint> pin, Authority authority) throws IOException;
    }

    @Override
    public String key() {
        return "certificate.acme.plan.";
    }

    @Override
    public List<Object> arguments() {
        var directory = request.directory();
        return List.of(request.domain(), directory.isEmpty() ? "Let’s Encrypt" : directory);
    }

    @Override
    public List<Step> steps() {
        return settings.steps().stream()
                .map(write ->
                        new Step(
                                request.domain(),
                                text("step"),
                                text("effect"),
                                write.command(),
                                new Issue(this, write.task())))
                .toList();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return isEmpty() ? List.of() : CertificateChange.onOtherClients(image);
    }

    @Override
    public List<Remark> cautions() {
        var always =
                Stream.of(
                        new Remark(Tone.CAUTION, text("challenge"), text("challenge.detail")),
                        new Remark(Tone.CAUTION, text("online"), text("online.detail")));
        var outdated = tokens.filter(_ -> !isEmpty()).map(CertificateCheck.Tokens::caution);
        return Stream.concat(always, outdated.stream()).toList();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return Optional.of(text("terms"));
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    private record Issue(AcmeChange plan, Task write) implements Task, ServerChange {
        @Override
        public void run(StepContext context) {
            var client = plan.client();
            trust(client.pin(), plan.request().issuer());
            var patient = new Timeouts(Timeouts.DEFAULT.connect(), ISSUE_TIMEOUT, ISSUE_TIMEOUT);
            try {
                write.run(context.withServer(context.server().within(patient)));
            } catch (ClientException | FailedException failure) {
                // The server takes the keys back if it obtains no certificate.
                if (!(failure instanceof ClientException lost && lost.isOutcomeUnknown())) {
                    trust(client.pin(), client.authority());
                }
                throw failure;
            }
            context.readBack().found(awaitCertificate(context));
        }

        private ResultFinding awaitCertificate(StepContext context) {
            var end = Deadline.in(SWITCH_TIMEOUT);
            var reason = Phrase.of("certificate.acme.pending.detail");
            do {
                try {
                    context.server().reconnect();
                    var now = context.server().server().get().environment();
                    if (!now.certificateFingerprint().equals(plan.before())) {
                        var issued = Fingerprint.parse(now.certificateFingerprint());
                        trust(Optional.of(issued), plan.request().issuer());
                        return ResultFinding.noted(
                                Phrase.of("certificate.acme.issued", issued.hex()));
                    }
                } catch (ClientException failure) {
                    if (failure.failure() instanceof Failure.UntrustedServer) {
                        trust(plan.client().pin(), plan.client().authority());
                        return ResultFinding.notConfirmed(
                                Phrase.of("certificate.acme.unknown"),
                                Phrase.of("certificate.acme.unknown.detail"));
                    }
                    reason = ErrorTexts.of(failure);
                }
            } while (!end.passed() && !context.isStopped() && Retry.pause(POLL_INTERVAL));
            return ResultFinding.notConfirmed(Phrase.of("certificate.acme.pending"), reason);
        }

        private void trust(Optional<Fingerprint> pin, Authority authority) {
            try {
                plan.client().pins().set(pin, authority);
            } catch (IOException unwritable) {
                throw new FailedException(Phrase.of("opening.notSaved", unwritable.toString()));
            }
        }
    }
}
