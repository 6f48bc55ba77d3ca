package dev.pileus.domain.certificates;

import dev.pileus.api.Certificate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.members.JoinService.NewcomerTrust;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberHooks;
import dev.pileus.trust.Fingerprint;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives joins and removals access to the members' trust store entries.
public final class MemberTrust implements NewcomerTrust {
    @Override
    public Optional<String> nameOf(Reader reader, String fingerprint) {
        return CertificatesRepository.memberName(reader, fingerprint);
    }

    @Override
    public Map<String, String> names(Reader reader) {
        return CertificatesRepository.memberNames(reader);
    }

    @Override
    public Batch forgetCertificate(String fingerprint) {
        return CertificatesRepository.delete(fingerprint);
    }

    @Override
    public Batch trust(Reader reader, String name, X509Certificate certificate) {
        var entry =
                new Certificate(
                        name,
                        CertificateType.SERVER.title(),
                        false,
                        List.of(),
                        CertificateParser.pem(certificate),
                        "",
                        Fingerprint.of(certificate).hex());
        return Batch.builder()
                .add(CertificatesRepository.forgetMember(name))
                .add(CertificatesRepository.add(reader, entry))
                .build();
    }

    @Override
    public Batch forget(Reader reader, String name) {
        return CertificatesRepository.forgetMember(name);
    }

    /// Renames and deletes a member's trust store entry together with the member.
    public static final class MemberCertificates implements MemberHooks {
        @Override
        public Batch depart(Reader reader, Member member) {
            return CertificatesRepository.forgetMember(member.name());
        }

        @Override
        public Batch renamed(Reader reader, Member member, String newName) {
            return CertificatesRepository.renameMember(member.name(), newName);
        }
    }
}
