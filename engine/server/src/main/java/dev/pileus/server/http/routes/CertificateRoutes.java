package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Certificate;
import dev.pileus.domain.Urls;
import dev.pileus.domain.certificates.Admission;
import dev.pileus.domain.certificates.CertificateRequest;
import dev.pileus.domain.certificates.CertificatesService;
import dev.pileus.domain.certificates.CertificatesService.CertificateUpdate;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;

/// `/1.0/certificates`: the trust store, including the `POST` by which untrusted clients add
/// themselves.
public final class CertificateRoutes implements Routes {
    private static final String CERTIFICATES = "/1.0/certificates";
    private static final String CERTIFICATE = CERTIFICATES + "/{fingerprint}";

    private final CertificatesService certificates;
    private final Admission admission;

    public CertificateRoutes(CertificatesService certificates, Admission admission) {
        this.certificates = certificates;
        this.admission = admission;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(CERTIFICATES, Access.TRUSTED, this::list)
                .post(CERTIFICATES, Access.PUBLIC, this::add)
                .get(CERTIFICATE, Access.TRUSTED, this::show)
                .putAndPatch(CERTIFICATE, Access.TRUSTED, this::update)
                .delete(CERTIFICATE, Access.TRUSTED, this::delete);
    }

    private ApiResponse list(Request request) {
        return Listing.of(request, certificates.list(), CertificateRoutes::url);
    }

    private ApiResponse add(Request request) {
        var wanted = request.document(CertificateRequest.class);
        var caller = request.caller();
        if (caller.isUnrestricted()) {
            return wanted.token()
                    ? ApiResponse.accepted(certificates.issueToken(wanted))
                    : ApiResponse.created(certificates.add(wanted));
        }
        if (caller.isTrusted()) {
            throw new ApiException(400, "Client is already trusted");
        }
        var host = caller.address().replaceFirst(":\\d+$", "");
        return ApiResponse.created(admission.admit(wanted, request.certificate(), host));
    }

    private ApiResponse show(Request request) {
        var certificate = certificates.get(request.parameter("fingerprint"));
        return ApiResponse.editable(certificate, CertificateUpdate.of(certificate));
    }

    private ApiResponse update(Request request) {
        var edit = request.edit(CertificateUpdate.class);
        certificates.update(
                request.parameter("fingerprint"), found -> edit.apply(CertificateUpdate.of(found)));
        return ApiResponse.done();
    }

    private ApiResponse delete(Request request) {
        certificates.delete(request.parameter("fingerprint"));
        return ApiResponse.done();
    }

    private static String url(Certificate certificate) {
        return Urls.of("certificates", certificate.fingerprint());
    }
}
