package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.domain.caller.Caller;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits each client's concurrent requests with one semaphore per client.
public final class ClientPlaces {
    private static final int TIMEOUT_SECONDS = 30;

    private final int each;
    private final Map<String, Semaphore> taken = new ConcurrentHashMap<>();

    /// Creates a limit of concurrent requests per client.
    ///
    /// @param each the number of permits per client
    public ClientPlaces(int each) {
        this.each = each;
    }

    /// Acquires one of the caller's permits, waiting up to 30 seconds.
    ///
    /// @return the semaphore to pass to [#release]
    /// @throws ApiException 429 on timeout
    Semaphore take(Caller caller) {
        var place = of(caller);
        try {
            if (place.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return place;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new ApiException(429, "Too many requests of this client are under way: try again");
    }

    /// Returns the semaphore that limits the caller's concurrent requests. An unrestricted caller
    /// gets a new one each time, and so is never limited.
    public Semaphore of(Caller caller) {
        return caller.isUnrestricted()
                ? new Semaphore(each)
                : taken.computeIfAbsent(name(caller), _ -> new Semaphore(each));
    }

    /// Releases a permit, and discards the caller's semaphore once all its permits are free.
    void release(Caller caller, Semaphore place) {
        place.release();
        if (place.availablePermits() == each) {
            taken.remove(name(caller), place);
        }
    }

    /// Returns the key of the caller's semaphore: its user name or, if it is untrusted, its
    /// network. Forwarded requests have separate permits, or members that forward to each other
    /// could deadlock.
    private static String name(Caller caller) {
        var name = caller.isTrusted() ? caller.username() : Caller.network(caller.address());
        return caller.forwarded() ? "forwarded " + name : name;
    }
}
