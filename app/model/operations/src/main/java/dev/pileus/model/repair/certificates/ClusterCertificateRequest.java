package dev.pileus.model.repair.certificates;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.settings.certificates.CertificateChange;
import dev.pileus.model.settings.certificates.CertificateChange.SavedPins;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Replaces the cluster certificate. The private key is a fact of the plan and no part of the
/// request, so that a plan file can hold the request.
///
/// @param fingerprint that of the new certificate
/// @param files empty for a pair that exists only in memory, and is passed to [#facts]
@JsonTypeName("cluster-certificate")
public record ClusterCertificateRequest(String fingerprint, Optional<IdentityFiles> files)
        implements PlanRequest {

    public ClusterCertificateRequest {
        var _ = new Fingerprint(fingerprint);
    }

    /// Reads a pair, and returns the request to install it from any working directory.
    public static ClusterCertificateRequest of(Path certificate, Path key)
            throws IdentityException {
        var files = new IdentityFiles(certificate.toAbsolutePath(), key.toAbsolutePath());
        return new ClusterCertificateRequest(files.load().fingerprint().hex(), Optional.of(files));
    }

    /// Returns why a pair cannot be used, and what to do about it.
    public static Remark explain(IdentityException failure) {
        if (failure instanceof IdentityException.UnusableKey key) {
            return new Remark(
                    Tone.DANGER,
                    Phrase.of("certificate.fail.keyType", key.type()),
                    Phrase.of("certificate.fail.keyType.advice"));
        }
        var key =
                switch (failure) {
                    case IdentityException.PassphraseProtected _ -> "certificate.fail.passphrase";
                    case IdentityException.Mismatched _ -> "certificate.fail.mismatched";
                    default -> "certificate.fail.file";
                };
        return new Remark(Tone.DANGER, Phrase.of(key), Phrase.of(key + ".advice"));
    }

    /// Adds what the request needs, for a caller that has already loaded or generated the pair.
    public PlanFacts facts(
            PlanFacts known, ClientIdentity pair, CertificateChange.Client client, SavedPins pins) {
        return known.with(new PairNeed(files), new Loaded(pair, client, pins));
    }

    @Override
    public Subject subject() {
        return new Entity.Console();
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(new PairNeed(files));
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject()).on(facts.image().memberNames());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        return switch (facts.get(new PairNeed(files))) {
            case Unusable(var reason) -> new Blocked(fingerprint, reason);
            case Loaded loaded -> draft(loaded, facts);
        };
    }

    private PlannedChange draft(Loaded loaded, PlanFacts facts) {
        var server = facts.image().server();
        if (!facts.image().cluster().enabled()) {
            return new Blocked(fingerprint, Remark.danger("certificate.stop.standalone"));
        }
        var found = loaded.pair().fingerprint();
        if (!found.hex().equals(fingerprint)) {
            return new Blocked(
                    fingerprint, Remark.danger("certificate.stop.changed", found.shortForm()));
        }
        var before = Fingerprint.parse(server.environment().certificateFingerprint());
        var commands = new StockCommands(server.product(), facts.remote());
        var command =
                files.map(pair ->
                                commands.updateCertificate(
                                        pair.certificate().toString(), pair.key().toString()))
                        .orElse("");
        return CertificateChange.of(
                before,
                loaded.pair(),
                facts.image(),
                loaded.client(),
                loaded.pins(),
                command,
                commands);
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }

    private sealed interface Reading {}

    private record Loaded(ClientIdentity pair, CertificateChange.Client client, SavedPins pins)
            implements Reading {}

    private record Unusable(Remark reason) implements Reading {}

    /// The content of the files, with the connections that must follow the replacement.
    private record PairNeed(Optional<IdentityFiles> files) implements Need<Reading> {

        @Override
        public Reading read(Sources sources, ClusterImage image) {
            if (files.isEmpty()) {
                return new Unusable(Remark.danger("certificate.fail.file.advice"));
            }
            var connection = sources.connection();
            try {
                return new Loaded(
                        files.get().load(),
                        new CertificateChange.Client(sources.clock(), connection::expect, _ -> {}),
                        (before, chain) -> sources.book().expect(before, chain, connection));
            } catch (IdentityException failure) {
                return new Unusable(
                        new Remark(
                                Tone.DANGER, explain(failure).headline(), ErrorTexts.of(failure)));
            }
        }
    }

    private record Blocked(String fingerprint, Remark reason) implements StepPlan {

        @Override
        public String key() {
            return "certificate.plan.";
        }

        @Override
        public List<Object> arguments() {
            return List.of(new Fingerprint(fingerprint).shortForm());
        }

        @Override
        public List<Step> steps() {
            return List.of();
        }

        @Override
        public List<Remark> obstacles() {
            return List.of(reason);
        }
    }
}
