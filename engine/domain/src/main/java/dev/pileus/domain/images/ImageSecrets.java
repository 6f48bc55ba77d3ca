package dev.pileus.domain.images;

import dev.pileus.api.Image;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.TokenSecrets;
import dev.pileus.domain.operations.Token;
import dev.pileus.domain.operations.TokenOperations;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Issues secrets that let untrusted clients access a private image. A secret allows reading the
/// image's information and downloading it once. Thread-safe.
public final class ImageSecrets {
    private static final String SECRET = "secret";

    private final Database database;
    private final TokenOperations tokens;
    private final SecureRandom random;

    public ImageSecrets(Database database, TokenOperations tokens, SecureRandom random) {
        this.database = database;
        this.tokens = tokens;
        this.random = random;
    }

    /// Issues a secret and returns the token operation that has it in its metadata.
    public Operation issue(Image image) {
        var token =
                tokens.draft(
                        "Image download token",
                        Map.of("images", List.of(ImagesService.url(image))),
                        Map.of(SECRET, TokenSecrets.generate(random)));
        database.change(reader -> tokens.store(token));
        tokens.tellStarted(token);
        return token.running();
    }

    /// Returns whether the secret is valid for the image, without consuming it.
    public boolean opens(Image image, String secret) {
        return !secret.isEmpty()
                && database.readLatest(reader -> find(reader, image, secret)).isPresent();
    }

    /// Consumes the secret.
    ///
    /// @return whether it was valid for the image and no concurrent request consumed it first
    public boolean use(Image image, String secret) {
        if (secret.isEmpty()) {
            return false;
        }
        var used =
                database.decide(reader -> {
                    var token = find(reader, image, secret);
                    return token.map(found -> new Decision<>(tokens.end(found), token))
                            .orElseGet(() -> Decision.unchanged(token));
                });
        used.ifPresent(tokens::tellEnded);
        return used.isPresent();
    }

    private Optional<Token> find(Reader reader, Image image, String secret) {
        var resources = Map.of("images", List.of(ImagesService.url(image)));
        return tokens.open(reader).stream()
                .filter(token -> token.resources().equals(resources))
                .filter(token -> TokenSecrets.same(token.text(SECRET), secret))
                .findFirst();
    }
}
