package dev.pileus.trust;

import dev.pileus.base.Sha256;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.regex.Pattern;

/// The SHA-256 digest of a certificate's DER form: 64 lower-case hexadecimal digits, the form in
/// which servers, tokens and stock clients write it.
public record Fingerprint(String hex) {
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern LABEL =
            Pattern.compile("^\\s*sha-?256\\s*[:=]", Pattern.CASE_INSENSITIVE);
    private static final Pattern SEPARATORS = Pattern.compile("[:\\s]");
    private static final int SHORT_LENGTH = 12;

    public Fingerprint {
        if (!FORM.matcher(hex).matches()) {
            throw new IllegalArgumentException("Not a SHA-256 fingerprint: " + hex);
        }
    }

    public static Fingerprint of(X509Certificate certificate) {
        try {
            return new Fingerprint(Sha256.hex(certificate.getEncoded()));
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("The certificate has no DER form", e);
        }
    }

    /// Parses a fingerprint as users and other tools write it: upper or lower case, with or without
    /// colons, white space and a leading `SHA256:`.
    ///
    /// @throws IllegalArgumentException if what remains is not 64 hexadecimal digits
    public static Fingerprint parse(String text) {
        var digits = SEPARATORS.matcher(LABEL.matcher(text).replaceFirst("")).replaceAll("");
        return new Fingerprint(digits.toLowerCase(Locale.ROOT));
    }

    /// Returns the first twelve digits of the fingerprint, which the stock clients show in
    /// certificate lists.
    public String shortForm() {
        return hex.substring(0, SHORT_LENGTH);
    }

    @Override
    public String toString() {
        return hex;
    }
}
