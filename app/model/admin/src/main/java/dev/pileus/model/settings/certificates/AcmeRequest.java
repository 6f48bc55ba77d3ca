package dev.pileus.model.settings.certificates;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.client.Endpoint;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.connections.CertificateAcceptance;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingsPlan;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Authority;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.PemCertificates;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Switches ACME on, or changes its settings. The server then obtains a certificate at once.
///
/// @param domain one DNS name, or several with commas between them
/// @param directory the URL of the ACME directory; empty for the server's default, Let's Encrypt
/// @param authority the root certificate of a private authority, for this console; empty to rely on
///   the authorities of this computer
@JsonTypeName("acme")
public record AcmeRequest(String domain, String email, String directory, Optional<Path> authority)
        implements PlanRequest {
    private static final Pattern DOMAIN =
            Pattern.compile("(\\*\\.)?([a-z0-9-]+\\.)*[a-z][a-z0-9-]*");

    public AcmeRequest {
        // Authorities issue names in lower case, and the server would renew daily for any other.
        domain = String.join(",", AcmeStatus.domains(domain.toLowerCase(Locale.ROOT)));
        email = email.strip();
        directory = directory.strip();
    }

    /// Adds what the request needs, for a caller without a connection.
    public PlanFacts facts(PlanFacts known, AcmeChange.Client client) {
        return known.with(new ClientNeed(authority), new Reading(client, List.of()));
    }

    @Override
    public Subject subject() {
        return SettingsRequest.SUBJECT;
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(new ClientNeed(authority));
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject()).on(facts.image().memberNames());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        var image = facts.image();
        var reading = facts.get(new ClientNeed(authority));
        // The agreement comes last, so that the equivalent commands order nothing before it.
        var changes =
                List.of(
                        change(image, AcmeStatus.DIRECTORY, directory),
                        change(image, AcmeStatus.DOMAIN, domain),
                        change(image, AcmeStatus.EMAIL, email),
                        change(image, AcmeStatus.AGREEMENT, "true"));
        var obstacles = new ArrayList<>(obstacles(image));
        obstacles.addAll(reading.obstacles());
        return new AcmeChange(
                this,
                image.server().environment().certificateFingerprint(),
                SettingsPlan.of(image, changes, facts.commands()),
                obstacles,
                CertificateCheck.Tokens.of(image),
                reading.client());
    }

    private static SettingChange change(ClusterImage image, String key, String value) {
        return new SettingChange("", key, ServerKeys.valueIn(image, key), value);
    }

    private List<Remark> obstacles(ClusterImage image) {
        if (!Capabilities.of(image.server()).access().hasAcme()) {
            return List.of(Remark.danger("certificate.acme.stop.unsupported"));
        }
        if (!image.cluster().enabled()) {
            return List.of(Remark.danger("certificate.stop.standalone"));
        }
        var obstacles = new ArrayList<Remark>();
        fault().ifPresent(fault -> obstacles.add(new Remark(Tone.DANGER, fault)));
        // The leader of Incus 7.0.2 crashes if it obtains a certificate while a member is offline.
        var online = CertificateCheck.online(image);
        if (online.verdict() == CertificateCheck.Verdict.FAILS) {
            obstacles.add(CertificateChange.obstacle(online));
        }
        return obstacles;
    }

    /// Returns what is wrong with the domain, the address or the URL.
    public Optional<Phrase> fault() {
        if (domain.isEmpty()
                || !AcmeStatus.domains(domain).stream().allMatch(DOMAIN.asMatchPredicate())) {
            return Optional.of(Phrase.of("certificate.acme.stop.domain"));
        }
        if (!email.matches("[^@\\s]+@[^@\\s]+")) {
            return Optional.of(Phrase.of("certificate.acme.stop.email"));
        }
        return directory.matches("|https://\\S+")
                ? Optional.empty()
                : Optional.of(Phrase.of("certificate.acme.stop.directory"));
    }

    /// Returns the authority and the name by which this console recognizes the certificates.
    Authority issuer() {
        var domains = AcmeStatus.domains(domain);
        var plain = domains.stream().filter(name -> !name.startsWith("*")).findFirst();
        return new Authority(authority, plain.orElseGet(domains::getFirst));
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }

    private record Reading(AcmeChange.Client client, List<Remark> obstacles) {}

    /// What the connection accepts now, and whether the authority's file can be used.
    private record ClientNeed(Optional<Path> authority) implements Need<Reading> {
        @Override
        public Reading read(Sources sources, ClusterImage image) {
            var connection = sources.connection();
            var acceptance = new CertificateAcceptance(sources.book(), sources.connector());
            var settings = connection.current();
            AcmeChange.Pins pins =
                    connection.api().firstEndpoint() instanceof Endpoint.Https
                            ? (pin, issuer) -> acceptance.pin(connection, pin, issuer)
                            : (_, _) -> {};
            var client = new AcmeChange.Client(settings.pin(), settings.authority(), pins);
            try {
                if (authority.isPresent()) {
                    PemCertificates.read(authority.get());
                }
                return new Reading(client, List.of());
            } catch (IdentityException unusable) {
                var headline = Phrase.of("certificate.fail.file");
                return new Reading(
                        client,
                        List.of(new Remark(Tone.DANGER, headline, ErrorTexts.of(unusable))));
            }
        }
    }
}
