package dev.pileus.client.login;

/// The reason why a request has no usable login.
public enum LoginProblem {
    /// There never was a login, or it has expired or was revoked. Only a new one helps.
    ENDED("Not logged in, or the login has ended"),
    /// The identity provider gave no usable answer. The login is kept.
    PROVIDER_UNAVAILABLE("The identity provider is unavailable"),
    /// The server refuses a token that the provider has just issued. The login is kept.
    TOKEN_REJECTED("The server rejects the token of the identity provider"),
    STORE_UNUSABLE("The saved login cannot be used"),
    /// A new login was refused by the user or the provider.
    DENIED("The login was refused"),
    CODE_EXPIRED("The code was not confirmed in time");

    private final String text;

    LoginProblem(String text) {
        this.text = text;
    }

    /// Returns an English sentence about this problem.
    ///
    /// @param detail may be empty
    public String describe(String detail) {
        return detail.isEmpty() ? text : text + ": " + detail;
    }

    /// Returns the exception that reports this problem.
    ///
    /// @param detail may be empty; must hold no token
    public OidcException because(String detail) {
        return new OidcException(this, detail);
    }
}
