package dev.pileus.model.repair.causes;

import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.base.ShellWords;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The other members do not know the certificate with which this member logs in.
final class NotTrustedCause implements OutageCause {

    @Override
    public String code() {
        return "NOT_TRUSTED";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var certificate = member.state().flatMap(HostState::serverCertificate).orElse(null);
        if (certificate == null) {
            return Optional.empty();
        }
        var fingerprint = Fingerprint.of(certificate);
        var trusted = cluster.roster().trusted();
        if (trusted.contains(fingerprint.hex())) {
            return Optional.empty();
        }
        var rejection = Pattern.compile("Invalid client certificate.*" + fingerprint.hex());
        var logged =
                cluster.witnesses().stream()
                        .flatMap(other ->
                                other
                                        .state()
                                        .orElseThrow()
                                        .log()
                                        .recent(rejection)
                                        .map(line -> EvidenceTexts.logged(other, line))
                                        .stream())
                        .findFirst();
        if (trusted.isEmpty()) {
            return logged.map(evidence -> found(member, evidence));
        }
        var finding =
                found(member, Phrase.of("diagnosis.evidence.untrusted", fingerprint.shortForm()))
                        .and(logged);
        // Incus stores the certificate but does not load it if a member that it counts as online
        // refuses the news.
        boolean refusesNews =
                !member.isUp()
                        && member.listed()
                                .filter(entry -> entry.condition() == MemberStatus.OFFLINE)
                                .isEmpty()
                        && !member.state().orElseThrow().isStopped();
        return Optional.of(
                refusesNews
                        ? finding.withNext(Phrase.of("diagnosis.untrusted.stop", member.name()))
                        : finding.withNext(Phrase.of("diagnosis.untrusted.add", member.name()))
                                .withCommand(command(member, certificate, cluster)));
    }

    /// Returns a plain request, since the stock clients add only the certificates of clients. LXD
    /// 6.10 refuses a second entry of the member's name, so LXD's entry is given the new
    /// certificate.
    private static String command(
            MemberReading member, X509Certificate certificate, ClusterEvidence cluster) {
        var pem = PemCertificates.text(List.of(certificate));
        var body =
                Json.mapper().createObjectNode().put("type", "server").put("name", member.name());
        boolean isLxc = new StockCommands(member.state().orElseThrow().product(), "").isLxc();
        var former = cluster.roster().reports().certificates().get(member.name());
        if (isLxc && former != null) {
            return "lxc query -X PUT %s -d %s"
                    .formatted(
                            ShellWords.quotedIfNeeded("/1.0/certificates/" + former),
                            ShellWords.quoted(body.put("certificate", pem).toString()));
        }
        body.put("certificate", pem.replaceAll("-----.*-----|\\s", ""));
        return "%s query -X POST /1.0/certificates -d %s"
                .formatted(isLxc ? "lxc" : "incus", ShellWords.quoted(body.toString()));
    }
}
