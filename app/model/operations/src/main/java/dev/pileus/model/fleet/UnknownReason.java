package dev.pileus.model.fleet;

import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.fleet.ClusterSummary.Recovery;
import dev.pileus.model.shutdown.ShutdownNote;
import dev.pileus.model.text.Phrase;

/// Why a cluster could not be checked.
///
/// @param brief one sentence for a row
/// @param detail with the original error and what to do
record UnknownReason(Phrase brief, Phrase detail, Recovery recovery) {

    static UnknownReason of(Phrase reason) {
        return new UnknownReason(reason, reason, Recovery.RETRY);
    }

    static UnknownReason of(Opening opening) {
        var detail = new Phrase.Told(messages -> new OpeningTexts(messages).of(opening));
        return switch (opening) {
            case Opening.Failed(var connection, var trouble) ->
                    new UnknownReason(
                            brief(ConnectionNames.addressOf(connection), trouble),
                            detail,
                            recovery(trouble));
            case Opening.CertificateChanged _ -> of("fleet.reason.changedCertificate", detail);
            case Opening.CertificateUnknown _ -> of("fleet.reason.unknownCertificate", detail);
            case Opening.NotTrusted _ -> of("fleet.reason.notTrusted", detail);
            case Opening.IdentityUnusable locked when locked.needsPassphrase() ->
                    of("fleet.reason.passphrase", detail);
            default -> of(detail);
        };
    }

    static UnknownReason of(ShutdownRecord shutdown, Opening opening) {
        return new UnknownReason(
                shutdown.headline(), ShutdownNote.explain(shutdown, opening), Recovery.RETRY);
    }

    private static UnknownReason of(String key, Phrase detail) {
        return new UnknownReason(Phrase.of(key), detail, Recovery.RETRY);
    }

    private static Phrase brief(String address, Trouble trouble) {
        return new Phrase.Told(messages -> new OpeningTexts(messages).briefly(address, trouble));
    }

    private static Recovery recovery(Trouble trouble) {
        if (Logins.hasEnded(trouble) || Logins.isRejected(trouble)) {
            return Recovery.LOG_IN;
        }
        return Troubles.ofSsh(trouble)
                .map(problem ->
                        switch (problem.kind()) {
                            case LOGIN_DENIED, HOST_KEY_CHANGED, HOST_KEY_UNKNOWN ->
                                    Recovery.REPAIR_SSH;
                            default -> Recovery.RETRY;
                        })
                .orElse(Recovery.RETRY);
    }
}
