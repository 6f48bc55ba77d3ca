package dev.pileus.trust;

import dev.pileus.trust.PemCertificates.SmallFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.PrivateKey;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.util.OpenSSHPrivateKeyUtil;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;
import org.bouncycastle.util.Strings;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;
import org.jspecify.annotations.Nullable;

/// The private key in a PEM file, in each of the forms that OpenSSL, Go and OpenSSH write.
final class PrivateKeyFile {
    private static final String OPENSSH = "OPENSSH PRIVATE KEY";
    private static final byte[] OPENSSH_MAGIC =
            "openssh-key-v1\0".getBytes(StandardCharsets.US_ASCII);

    private PrivateKeyFile() {}

    /// Reads the private key from a PEM or DER file.
    ///
    /// @param passphrase null if none was given
    static PrivateKey read(Path file, char @Nullable [] passphrase) throws IdentityException {
        var content = SmallFile.read(file);
        var pem = PemText.of(content);
        try {
            var key =
                    PemText.isDer(content)
                            ? derKey(content)
                            : pem.contains(OPENSSH)
                                    ? openSshKey(file, pem, passphrase)
                                    : firstKey(file, pem, passphrase);
            if (key == null) {
                throw new IdentityException.Malformed(file, "holds no PEM private key", null);
            }
            return new JcaPEMKeyConverter().getPrivateKey(key);
        } catch (IdentityException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle answers damaged input with many kinds of unchecked exceptions
            throw new IdentityException.Malformed(file, "holds a damaged private key", e);
        }
    }

    /// Parses an unencrypted private key from PEM text.
    ///
    /// @throws IllegalArgumentException if the text holds no PEM private key, or one protected by a
    ///   passphrase
    static PrivateKey parse(String pem) {
        var nowhere = Path.of("");
        try {
            var key = firstKey(nowhere, PemText.normalize(pem), null);
            if (key == null) {
                throw new IllegalArgumentException("The private key is no PEM key");
            }
            return new JcaPEMKeyConverter().getPrivateKey(key);
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException("The private key cannot be read", e);
        }
    }

    /// Encodes a key as PKCS#8 PEM, the one format that every tool reads for every algorithm.
    static String text(PrivateKey key) {
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject("PRIVATE KEY", key.getEncoded()));
        } catch (IOException e) {
            throw new IllegalArgumentException("A private key without PEM form", e);
        }
        return text.toString();
    }

    /// Parses a DER private key in PKCS#8, SEC1 or PKCS#1 format, told apart by the type of the
    /// second ASN.1 field.
    private static PrivateKeyInfo derKey(byte[] der) throws IOException {
        var fields = ASN1Sequence.getInstance(der);
        return switch (fields.getObjectAt(1)) {
            case ASN1OctetString _ -> {
                var key = ECPrivateKey.getInstance(fields);
                yield new PrivateKeyInfo(
                        new AlgorithmIdentifier(
                                X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()),
                        key);
            }
            case ASN1Integer _ ->
                    new PrivateKeyInfo(
                            new AlgorithmIdentifier(
                                    PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                            fields);
            default -> PrivateKeyInfo.getInstance(fields);
        };
    }

    private static @Nullable PrivateKeyInfo firstKey(
            Path file, String pem, char @Nullable [] passphrase) throws IOException {
        if (passphrase == null && pem.contains("ENCRYPTED")) {
            // Detects an encrypted key: "ENCRYPTED" occurs in both the "Proc-Type: 4,ENCRYPTED"
            // header and the "ENCRYPTED PRIVATE KEY" label.
            throw new IdentityException.PassphraseProtected(file);
        }
        try (var parser = new PEMParser(new StringReader(pem))) {
            for (var block = parser.readObject(); block != null; block = parser.readObject()) {
                switch (block) {
                    case PEMKeyPair pair -> {
                        return pair.getPrivateKeyInfo();
                    }
                    case PrivateKeyInfo key -> {
                        return key;
                    }
                    case PEMEncryptedKeyPair pair when passphrase != null -> {
                        return decrypt(file, passphrase, secret -> traditionalKey(pair, secret));
                    }
                    case PKCS8EncryptedPrivateKeyInfo key when passphrase != null -> {
                        return decrypt(file, passphrase, secret -> pkcs8Key(key, secret));
                    }
                    default -> {
                        // Skips other PEM blocks, such as the curve parameters that OpenSSL writes
                        // for an EC key.
                    }
                }
            }
        }
        return null;
    }

    private static PrivateKeyInfo openSshKey(Path file, String pem, char @Nullable [] passphrase)
            throws IOException {
        try (var reader = new PemReader(new StringReader(pem))) {
            var blob = reader.readPemObject().getContent();
            if (openSshCipher(blob).equals("none")) {
                return PrivateKeyInfoFactory.createPrivateKeyInfo(
                        OpenSSHPrivateKeyUtil.parsePrivateKeyBlob(blob));
            }
            if (passphrase == null) {
                throw new IdentityException.PassphraseProtected(file);
            }
            return decrypt(
                    file,
                    passphrase,
                    secret ->
                            PrivateKeyInfoFactory.createPrivateKeyInfo(
                                    OpenSSHPrivateKeyUtil.parsePrivateKeyBlob(
                                            blob, Strings.toUTF8ByteArray(secret))));
        }
    }

    private static PrivateKeyInfo traditionalKey(PEMEncryptedKeyPair pair, char[] passphrase)
            throws IOException {
        return pair.decryptKeyPair(new BcPEMDecryptorProvider(passphrase)).getPrivateKeyInfo();
    }

    private static PrivateKeyInfo pkcs8Key(PKCS8EncryptedPrivateKeyInfo key, char[] passphrase)
            throws PKCSException {
        return key.decryptPrivateKeyInfo(
                new JcePKCSPBEInputDecryptorProviderBuilder()
                        .setProvider(new BouncyCastleProvider())
                        .build(passphrase));
    }

    /// Decrypts a private key, and reports every failure as a wrong passphrase, since a wrong one
    /// decrypts to arbitrary bytes.
    ///
    /// For traditional PEM and PBES1, Bouncy Castle takes only the low byte of each character. A
    /// second attempt therefore passes the UTF-8 bytes as characters.
    private static PrivateKeyInfo decrypt(Path file, char[] passphrase, Decryption decryption)
            throws IdentityException {
        try {
            return decryption.run(passphrase);
        } catch (IOException | PKCSException | RuntimeException first) {
            try {
                return decryption.run(Strings.asCharArray(Strings.toUTF8ByteArray(passphrase)));
            } catch (IOException | PKCSException | RuntimeException second) {
                throw new IdentityException.WrongPassphrase(file, first);
            }
        }
    }

    @FunctionalInterface
    private interface Decryption {
        PrivateKeyInfo run(char[] passphrase) throws IOException, PKCSException;
    }

    /// Returns the cipher name of an OpenSSH private key, which is its first field: a length of
    /// four bytes, then the text.
    private static String openSshCipher(byte[] blob) {
        var fields = ByteBuffer.wrap(blob).position(OPENSSH_MAGIC.length);
        var name = new byte[Math.min(fields.getInt(), fields.remaining())];
        fields.get(name);
        return new String(name, StandardCharsets.US_ASCII);
    }
}
