package dev.pileus.client.login;

import dev.pileus.api.Json;
import dev.pileus.base.Deadline;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.base.Retry;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The file of one cluster's login, shared by all of the user's processes. It is replaced
/// atomically, so only changes need the lock. Thread-safe.
public final class LoginFile {
    private static final int VERSION = 1;
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration POLL = Duration.ofMillis(25);

    /// One monitor per lock file, since closing any channel drops the whole process's lock.
    private static final Map<Path, Object> MONITORS = new ConcurrentHashMap<>();

    private final String cluster;
    private final Path file;
    private final Path lock;

    /// Work that needs the lock.
    interface Change<T> {
        T run() throws IOException;
    }

    /// Names the file without touching it.
    ///
    /// @param cluster what authenticates the cluster, such as its certificate's fingerprint
    public LoginFile(Path directory, String cluster) {
        this.cluster = cluster;
        var name = UUID.nameUUIDFromBytes(cluster.getBytes(StandardCharsets.UTF_8));
        file = directory.resolve(name + ".json");
        lock = directory.resolve(name + ".lock");
    }

    /// Lists the clusters that have a login in a directory.
    public static List<String> clustersIn(Path directory) throws IOException {
        var clusters = new ArrayList<String>();
        try (var files = Files.newDirectoryStream(directory, "*.json")) {
            for (var file : files) {
                try {
                    clusters.add(
                            text(Json.mapper().readTree(LimitedInput.document(file)), "cluster"));
                } catch (JacksonException | NoSuchFileException none) {
                    // A damaged or just deleted file holds no login.
                }
            }
        } catch (NoSuchFileException neverLoggedIn) {
            return List.of();
        }
        return clusters;
    }

    /// Reads the login. A damaged file, and the file of another cluster, count as none.
    Optional<StoredLogin> read() throws OidcException {
        try {
            var json = Json.mapper().readTree(LimitedInput.document(file));
            if (json.path("version").asInt(0) > VERSION) {
                throw new IOException("written by a newer version of Pileus");
            }
            return Optional.of(parse(json))
                    .filter(login ->
                            text(json, "cluster").equals(cluster)
                                    && StoredLogin.fitsHeader(
                                            login.tokens().access() + login.cookie()));
        } catch (NoSuchFileException | JacksonException | DateTimeParseException none) {
            return Optional.empty();
        } catch (IOException unreadable) {
            throw unusable(unreadable);
        }
    }

    private static StoredLogin parse(JsonNode json) {
        return new StoredLogin(
                new LoginChallenge(
                        text(json, "issuer"),
                        text(json, "client_id"),
                        text(json, "audience"),
                        text(json, "scope"),
                        json.path("session_cookie").asBoolean(false)),
                text(json, "token_endpoint"),
                text(json, "revocation_endpoint"),
                new StoredLogin.Tokens(
                        text(json, "access_token"),
                        text(json, "refresh_token"),
                        Instant.parse(text(json, "issued_at")),
                        Instant.parse(text(json, "expires_at"))),
                text(json, "cookie"));
    }

    private static String text(JsonNode json, String key) {
        return json.path(key).asString("");
    }

    /// Stores and returns a login. Needs the lock.
    StoredLogin write(StoredLogin login) throws IOException {
        var challenge = login.challenge();
        var tokens = login.tokens();
        var json =
                Json.mapper()
                        .createObjectNode()
                        .put("version", VERSION)
                        .put("cluster", cluster)
                        .put("issuer", challenge.issuer())
                        .put("client_id", challenge.clientId())
                        .put("audience", challenge.audience())
                        .put("scope", challenge.scope())
                        .put("session_cookie", challenge.sessionCookie())
                        .put("token_endpoint", login.tokenEndpoint())
                        .put("revocation_endpoint", login.revocationEndpoint())
                        .put("access_token", tokens.access())
                        .put("refresh_token", tokens.refresh())
                        .put("issued_at", tokens.issuedAt().toString())
                        .put("expires_at", tokens.expiresAt().toString())
                        .put("cookie", login.cookie());
        var deadline = Deadline.in(Duration.ofSeconds(2));
        while (true) {
            try {
                DurableFiles.writePrivate(file, json.toPrettyString() + "\n");
                return login;
            } catch (AccessDeniedException busy) {
                // Windows refuses to replace a file while it is being read.
                if (deadline.passed() || !Retry.pause(POLL)) {
                    throw busy;
                }
            }
        }
    }

    /// Hands the login over to another file, so that its refresh token exists only once.
    ///
    /// @param copied runs while both files hold the login
    public void moveTo(LoginFile other, Runnable copied) throws IOException {
        if (other.file.equals(file)) {
            return;
        }
        locked(() -> {
            var login = read();
            if (login.isPresent()) {
                other.locked(() -> other.write(login.get()));
            }
            copied.run();
            delete();
            return login;
        });
    }

    /// Removes the login. Needs the lock.
    void delete() throws IOException {
        Files.deleteIfExists(file);
    }

    /// Runs a change while no other thread or process runs one. It has a thread of its own, since
    /// an interrupt between a refresh and its write would lose the rotated token.
    <T> T locked(Change<T> change) throws IOException {
        var task = new FutureTask<>(() -> runLocked(change));
        Thread.ofVirtual().name("pileus-login").start(task);
        try {
            return task.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (ExecutionException failed) {
            switch (failed.getCause()) {
                case OidcException known -> throw known;
                case IOException disk -> throw unusable(disk);
                case null, default -> throw new IllegalStateException(failed);
            }
        }
    }

    private <T> T runLocked(Change<T> change) throws IOException {
        OwnerOnlyDirectory.createFor(lock);
        var real = DurableFiles.directory(lock).toRealPath().resolve(lock.getFileName());
        var deadline = Deadline.in(LOCK_TIMEOUT);
        synchronized (MONITORS.computeIfAbsent(real, _ -> new Object())) {
            try (var channel =
                    FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                while (channel.tryLock() == null) {
                    if (deadline.passed() || !Retry.pause(POLL)) {
                        throw new IOException("locked by another process");
                    }
                }
                return change.run();
            }
        }
    }

    private OidcException unusable(IOException cause) {
        return LoginProblem.STORE_UNUSABLE.because(file + ": " + cause);
    }
}
