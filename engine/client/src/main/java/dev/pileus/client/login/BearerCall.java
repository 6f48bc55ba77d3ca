package dev.pileus.client.login;

import dev.pileus.api.Json;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Optional;
import okhttp3.Cookie;
import okhttp3.Interceptor;
import okhttp3.Request;
import okhttp3.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Sends one request or handshake with a login, and repeats it once if the server rejects that.
/// Repeating is safe for changes too, since servers authenticate before they act.
public final class BearerCall {
    private static final Logger LOG = LoggerFactory.getLogger(BearerCall.class);

    /// LXD 6.6 and newer answer a token with 400 unless the agent has this form and feature.
    private static final String COOKIE_AGENT = "LXD 6.9 (Linux; x86_64) (cookiejar)";

    private static final String COOKIE = "session";
    private static final int ERROR_LIMIT = 1 << 16;

    private final LoginSession session;
    private final Interceptor.Chain chain;
    private final Request request;

    public BearerCall(LoginSession session, Interceptor.Chain chain, Request request) {
        this.session = session;
        this.chain = chain;
        this.request = request;
    }

    /// Returns the response, or throws [OidcException] if the login is of no use.
    public Response proceed() throws IOException {
        var body = request.body();
        boolean repeatable = body == null || !body.isOneShot();
        var login = session.current(repeatable);
        var response = send(login);
        if (repeatable && isCookieRefused(response)) {
            response.close();
            response = send(login.withCookie(""));
        }
        var challenge = challenge(response);
        if (challenge.isEmpty()) {
            return response;
        }
        var rejection = rejection(response, login);
        var renewed = session.afterRejection(login, challenge.get());
        if (!repeatable || renewed.equals(login)) {
            throw rejection;
        }
        var repeated = send(renewed);
        if (challenge(repeated).isPresent()) {
            throw rejection(repeated, renewed);
        }
        return repeated;
    }

    private Response send(StoredLogin login) throws IOException {
        var signed =
                request.newBuilder().header("Authorization", "Bearer " + login.tokens().access());
        if (!login.challenge().sessionCookie()) {
            return chain.proceed(signed.build());
        }
        if (!login.cookie().isEmpty()) {
            signed.header("Cookie", COOKIE + "=" + login.cookie());
        }
        var response = chain.proceed(signed.header("User-Agent", COOKIE_AGENT).build());
        cookie(response)
                .filter(value -> !value.equals(login.cookie()))
                .ifPresent(value -> keep(login, value));
        return response;
    }

    private void keep(StoredLogin login, String cookie) {
        try {
            session.keepCookie(login, cookie);
        } catch (IOException unsaved) {
            // The request has been carried out, so it must not be reported as failed.
            LOG.warn("The session cookie was not saved: {}", unsaved.getMessage());
        }
    }

    /// Recognizes LXD's answer to a cookie that it cannot verify: 403, and the cookie's deletion.
    private boolean isCookieRefused(Response response) {
        return response.code() == HttpURLConnection.HTTP_FORBIDDEN
                && cookie(response).filter(String::isEmpty).isPresent();
    }

    private Optional<String> cookie(Response response) {
        return Cookie.parseAll(request.url(), response.headers()).reversed().stream()
                .filter(cookie -> cookie.name().equals(COOKIE))
                .map(Cookie::value)
                .findFirst();
    }

    private static Optional<LoginChallenge> challenge(Response response) {
        return response.code() == HttpURLConnection.HTTP_UNAUTHORIZED
                ? LoginChallenge.in(response.headers())
                : Optional.empty();
    }

    /// Closes a refusal, and returns its reason.
    private static OidcException rejection(Response response, StoredLogin login) {
        try (response) {
            var error =
                    Json.mapper()
                            .readTree(response.peekBody(ERROR_LIMIT).bytes())
                            .path("error")
                            .asString("");
            return LoginProblem.TOKEN_REJECTED.because(
                    error.replace(login.tokens().access(), "***"));
        } catch (IOException | JacksonException unreadable) {
            return LoginProblem.TOKEN_REJECTED.because("");
        }
    }
}
