package dev.pileus.cloud.session;

import dev.pileus.trust.Fingerprint;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.agreement.ecjpake.ECJPAKECurve;
import org.bouncycastle.crypto.agreement.ecjpake.ECJPAKECurves;
import org.bouncycastle.crypto.agreement.ecjpake.ECJPAKEParticipant;
import org.bouncycastle.crypto.agreement.ecjpake.ECJPAKERound1Payload;
import org.bouncycastle.crypto.agreement.ecjpake.ECJPAKERound2Payload;
import org.bouncycastle.crypto.agreement.ecjpake.ECJPAKERound3Payload;
import org.bouncycastle.crypto.agreement.ecjpake.ECSchnorrZKP;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.math.ec.ECPoint;

/// One side of one EC-J-PAKE exchange on P-256, with key confirmation.
///
/// The participants' ids consist of the role and both certificates' fingerprints. They enter every
/// proof and both confirmations, and are never taken from the peer, so messages are worthless on a
/// connection with other certificates. The key itself is not used: TLS protects what follows.
final class PassphraseProof {
    private static final ECJPAKECurve CURVE = ECJPAKECurves.NIST_P256;
    private static final HexFormat HEX = HexFormat.of();

    private final ECJPAKEParticipant participant;
    private final String peerId;
    private BigInteger key = BigInteger.ZERO;

    enum Role {
        INITIATOR,
        JOINER
    }

    /// An elliptic-curve point, with the zero-knowledge proof that the sender knows its discrete
    /// logarithm; all in hexadecimal.
    record Share(String point, String commitment, String response) {}

    /// The message of J-PAKE's first round: two curve points, each with its proof.
    record FirstRound(Share first, Share second) {}

    /// Thrown for a J-PAKE message that is malformed or was not made for this exchange. Reveals
    /// nothing about the passphrase.
    static final class InvalidShareException extends Exception {
        InvalidShareException(Throwable cause) {
            super(cause);
        }
    }

    PassphraseProof(
            Role role,
            Passphrase passphrase,
            Fingerprint initiator,
            Fingerprint joiner,
            SecureRandom random) {
        var binding = " pileus-cloud/" + Greeting.PROTOCOL + " " + initiator + " " + joiner;
        peerId = (role == Role.INITIATOR ? Role.JOINER : Role.INITIATOR) + binding;
        participant =
                new ECJPAKEParticipant(
                        role + binding,
                        passphrase.text().toCharArray(),
                        CURVE,
                        SHA256Digest.newInstance(),
                        random);
    }

    FirstRound firstRound() {
        var own = participant.createRound1PayloadToSend();
        return new FirstRound(
                share(own.getGx1(), own.getKnowledgeProofForX1()),
                share(own.getGx2(), own.getKnowledgeProofForX2()));
    }

    /// Validates the peer's first-round J-PAKE message, and returns this side's second-round
    /// message.
    Share secondRound(FirstRound peer) throws InvalidShareException {
        try {
            participant.validateRound1PayloadReceived(
                    new ECJPAKERound1Payload(
                            peerId,
                            point(peer.first().point()),
                            point(peer.second().point()),
                            proof(peer.first()),
                            proof(peer.second())));
            var own = participant.createRound2PayloadToSend();
            return share(own.getA(), own.getKnowledgeProofForX2s());
        } catch (CryptoException | RuntimeException e) {
            throw new InvalidShareException(e);
        }
    }

    /// Validates the peer's second-round J-PAKE message, and returns this side's key confirmation.
    /// Its receiver can test one guess of the passphrase.
    String confirmation(Share peer) throws InvalidShareException {
        try {
            participant.validateRound2PayloadReceived(
                    new ECJPAKERound2Payload(peerId, point(peer.point()), proof(peer)));
            key = participant.calculateKeyingMaterial();
            return HEX.formatHex(
                    participant.createRound3PayloadToSend(key).getMacTag().toByteArray());
        } catch (CryptoException | RuntimeException e) {
            throw new InvalidShareException(e);
        }
    }

    /// Returns whether the peer's confirmation shows that it has the same passphrase.
    boolean isConfirmedBy(String confirmation) {
        try {
            participant.validateRound3PayloadReceived(
                    new ECJPAKERound3Payload(peerId, new BigInteger(HEX.parseHex(confirmation))),
                    key);
            return true;
        } catch (CryptoException | RuntimeException wrongOrMalformed) {
            return false;
        }
    }

    private static Share share(ECPoint point, ECSchnorrZKP proof) {
        return new Share(
                HEX.formatHex(point.getEncoded(true)),
                HEX.formatHex(proof.getV().getEncoded(true)),
                HEX.formatHex(proof.getr().toByteArray()));
    }

    /// Decodes a point, and rejects one that is not on the curve.
    private static ECPoint point(String hex) {
        return CURVE.getCurve().decodePoint(HEX.parseHex(hex));
    }

    /// Decodes the Schnorr proof of a received message. Uses reflection, since Bouncy Castle has no
    /// public way to build one.
    private static ECSchnorrZKP proof(Share share) {
        var response = new BigInteger(1, HEX.parseHex(share.response())).mod(CURVE.getN());
        try {
            var constructor =
                    ECSchnorrZKP.class.getDeclaredConstructor(ECPoint.class, BigInteger.class);
            constructor.setAccessible(true);
            return constructor.newInstance(point(share.commitment()), response);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Bouncy Castle has changed ECSchnorrZKP", e);
        }
    }
}
