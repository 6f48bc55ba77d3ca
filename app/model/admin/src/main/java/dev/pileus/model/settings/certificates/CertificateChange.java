package dev.pileus.model.settings.certificates;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ServerChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.settings.SettingsPlan;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.settings.access.TrustedClient;
import dev.pileus.model.settings.certificates.CertificateReplacement.Presented;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Replaces the cluster certificate, and then pins it in the saved connections. A failed
/// certificate check blocks the plan; a doubtful one only adds a caution.
///
/// @param before the fingerprint of the current cluster certificate
/// @param command the stock client's equivalent; empty if the pair is not in files
/// @param acmeOff the step that first switches ACME off, which would overwrite the certificate
public record CertificateChange(
        Fingerprint before,
        ClientIdentity next,
        List<MemberImage> members,
        List<CertificateCheck> checks,
        Client client,
        SavedPins pins,
        String command,
        Optional<Step> acmeOff)
        implements StepPlan {
    public CertificateChange {
        members = List.copyOf(members);
        checks = List.copyOf(checks);
    }

    /// The clock and callbacks of the client that requests the replacement, whose connection must
    /// survive the change of certificate.
    ///
    /// @param time decides whether the certificate is valid now
    /// @param expect receives the certificates that the connection must accept from then on
    /// @param presented receives which certificate each member presents afterwards, by member name
    public record Client(
            InstantSource time,
            Consumer<Set<Fingerprint>> expect,
            Consumer<Map<String, Presented>> presented) {}

    /// Pins a new certificate in the saved connections.
    @FunctionalInterface
    public interface SavedPins {
        void replace(Fingerprint before, List<X509Certificate> chain) throws IOException;
    }

    public static CertificateChange of(
            Fingerprint before,
            ClientIdentity next,
            ClusterImage image,
            Client client,
            SavedPins pins,
            String command,
            StockCommands commands) {
        var checks = CertificateCheck.of(next.certificate(), image, client.time().instant());
        return new CertificateChange(
                before,
                next,
                image.members(),
                checks,
                client,
                pins,
                command,
                AcmeStatus.of(image).map(_ -> acmeOff(image, commands)));
    }

    /// Withdraws only the agreement, so that the other keys remain for switching it on again.
    private static Step acmeOff(ClusterImage image, StockCommands commands) {
        var changes = SettingsRequest.of(image, AcmeStatus.AGREEMENT, "").changes();
        var write = SettingsPlan.of(image, changes, commands).steps().getFirst();
        return new Step(
                write.subject(),
                Phrase.of("certificate.plan.acmeOff.step"),
                Phrase.of("certificate.plan.acmeOff.effect"),
                write.command(),
                write.task());
    }

    @Override
    public String key() {
        return "certificate.plan.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(next.fingerprint().shortForm());
    }

    @Override
    public List<Step> steps() {
        var replace =
                new Step(
                        before.shortForm(),
                        text("step"),
                        text("effect"),
                        command,
                        new Replace(this));
        return Stream.concat(acmeOff.stream(), Stream.of(replace)).toList();
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        return acmeOff.filter(done::contains)
                .map(_ -> Remark.caution("certificate.plan.acmeLeftOff"));
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return onOtherClients(image);
    }

    /// A client that trusts the issuer of the new certificate keeps its access.
    static List<Effect> onOtherClients(ClusterImage image) {
        var cause = Phrase.of("certificate.plan.effect");
        return TrustedClient.in(image).stream()
                .filter(trusted -> !trusted.own())
                .map(trusted -> Effect.cutOff(trusted.name()))
                .map(effect -> effect.certainIf(false).because(cause))
                .toList();
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        return having(CertificateCheck.Verdict.FAILS).map(CertificateChange::obstacle).toList();
    }

    @Override
    public List<Remark> cautions() {
        var cautions =
                new ArrayList<>(
                        having(CertificateCheck.Verdict.DOUBTFUL)
                                .map(CertificateChange::caution)
                                .toList());
        if (acmeOff.isPresent()) {
            cautions.add(new Remark(Tone.CAUTION, text("acmeOff"), text("acmeOff.detail")));
        }
        if (isInstalled()) {
            cautions.add(Remark.caution("certificate.plan.installed"));
        }
        return cautions;
    }

    /// Returns the whole chain in its order, of which the request names only the first certificate.
    @Override
    public List<String> identities() {
        var chain = next.chain().stream().map(Fingerprint::of).map(Fingerprint::hex);
        return List.of(String.join(" ", chain.toList()));
    }

    /// Pins a certificate that the cluster has accepted, even if not every member presents it.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome = StepPlan.super.run(context, progress);
        if (!outcome.isDone() || isInstalled()) {
            return outcome;
        }
        var remarks = new ArrayList<>(outcome.remarks());
        try {
            pins.replace(before, next.chain());
        } catch (IOException unwritable) {
            remarks.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("certificate.unsaved", ErrorTexts.of(unwritable)),
                            Phrase.of(
                                    "certificate.unsaved.detail", next.fingerprint().shortForm())));
        }
        remarks.add(
                new Remark(
                        Tone.NEUTRAL,
                        Phrase.of("certificate.plan.clients"),
                        Phrase.of("certificate.plan.clients.detail", next.fingerprint().hex())));
        return new Outcome(true, remarks, outcome.states(), outcome.followUp());
    }

    private boolean isInstalled() {
        return before.equals(next.fingerprint());
    }

    private Stream<CertificateCheck> having(CertificateCheck.Verdict verdict) {
        return checks.stream().filter(check -> check.verdict() == verdict);
    }

    static Remark obstacle(CertificateCheck check) {
        var key =
                switch (check) {
                    case CertificateCheck.Dates _ -> "certificate.stop.dates";
                    case CertificateCheck.Names _ -> "certificate.stop.names";
                    case CertificateCheck.Usage _ -> "certificate.stop.usage";
                    case CertificateCheck.Strength _ -> "certificate.stop.strength";
                    case CertificateCheck.Tokens _ ->
                            throw new IllegalArgumentException("Tokens never block a replacement");
                    case CertificateCheck.Online online ->
                            online.silent().isEmpty()
                                    ? "certificate.stop.silence"
                                    : "certificate.stop.online";
                };
        return new Remark(Tone.DANGER, Phrase.of(key), Phrase.of(key + ".detail"));
    }

    /// Returns the caution for a doubtful check, which concerns the names, the tokens or the
    /// expiry.
    private static Remark caution(CertificateCheck check) {
        return switch (check) {
            case CertificateCheck.Names names ->
                    Remark.caution("certificate.plan.unnamed", String.join(", ", names.missing()));
            case CertificateCheck.Tokens tokens -> tokens.caution();
            default -> Remark.caution("certificate.plan.expiring");
        };
    }

    private record Replace(CertificateChange plan) implements Task, ServerChange {
        @Override
        public void run(StepContext context) {
            var presented =
                    CertificateReplacement.replace(
                            context.server(),
                            plan.client().expect(),
                            plan.before(),
                            plan.next(),
                            plan.members());
            plan.client().presented().accept(presented);
            context.readBack().found(finding(presented));
        }

        private static ResultFinding finding(Map<String, Presented> presented) {
            if (presented.containsValue(Presented.OLD)) {
                return ResultFinding.differs(
                        Phrase.of("certificate.partly"), Phrase.of("certificate.partly.detail"));
            }
            return presented.containsValue(Presented.UNKNOWN)
                    ? ResultFinding.notConfirmed(
                            Phrase.of("certificate.plan.unseen"),
                            Phrase.of("stored.presented.check"))
                    : ResultFinding.holds(Phrase.of("stored.presented"));
        }
    }
}
