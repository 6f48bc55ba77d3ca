package dev.pileus.client;

/// Creates the exceptions that only the client's package can construct.
public final class Refusals {
    private Refusals() {}

    public static ClientException of(int status, String text) {
        return of(new Failure.Refused(status, text));
    }

    public static ClientException of(Failure failure) {
        return new ClientException(
                failure, new Endpoint.Https("192.0.2.1", 8443), "PUT /1.0", null);
    }
}
