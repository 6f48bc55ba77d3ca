package dev.pileus.domain.certificates;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The body of `POST /1.0/certificates`: a certificate to trust, or a request for a token (contract
/// 7.1). Token operations store it in their metadata as `request`.
///
/// @param certificate base64 of the DER form, or PEM; empty to use that of the TLS handshake
/// @param trustToken the token, as Incus clients send it
/// @param password a token or the trust password, as LXD clients send it; never serialized
/// @param token whether a token is requested
/// @param address the future cluster address, sent by joining Pileus members; never serialized
public record CertificateRequest(
        String name,
        String type,
        boolean restricted,
        List<String> projects,
        String certificate,
        String description,
        String trustToken,
        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password,
        boolean token,
        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String address) {
    public CertificateRequest {
        name = text(name);
        type = text(type);
        projects = projects == null ? List.of() : List.copyOf(projects);
        certificate = text(certificate);
        description = text(description);
        trustToken = text(trustToken);
        password = text(password);
        address = text(address);
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }

    /// Returns the token or password that an untrusted caller presents; empty if there is none.
    String proof() {
        return trustToken.isEmpty() ? password : trustToken;
    }

    /// Returns the request's name and type, without the token and the password.
    @Override
    public String toString() {
        return "CertificateRequest[" + name + ", " + type + "]";
    }
}
