package dev.pileus.api;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/// Encodes tokens as padded base64 of compact JSON. Decoding ignores white space, unknown keys, and
/// text that was copied along with the token.
final class TokenCodec {
    /// Finds the start of a token: a word that begins with `eyJ`, the base64 of `{"` and a letter.
    /// A lookahead captures the base64 text from there.
    private static final Pattern START =
            Pattern.compile("(?<![A-Za-z0-9+/])(?=(eyJ[A-Za-z0-9+/\\s\\h]*))");

    private static final int CANDIDATES = 8;

    private TokenCodec() {}

    static String encode(Object token) {
        var json = Json.mapper().writeValueAsBytes(token);
        return Base64.getEncoder().encodeToString(json);
    }

    /// Returns the token in a text as its server wrote it: without quotes, line breaks or the lines
    /// around it. A text in which no token begins is returned without its white space.
    ///
    /// @throws InvalidTokenException if a token begins, but does not end
    static String extract(String text) throws InvalidTokenException {
        var candidates =
                START.matcher(text).results().limit(CANDIDATES).map(hit -> hit.group(1)).toList();
        if (candidates.isEmpty()) {
            return withoutSpace(text);
        }
        return candidates.stream()
                .flatMap(candidate -> firstObject(withoutSpace(candidate)).stream())
                .findFirst()
                .map(Base64.getEncoder()::encodeToString)
                .orElseThrow(() -> new InvalidTokenException("The token is incomplete"));
    }

    static <T> T decode(String text, Class<T> shape) throws InvalidTokenException {
        try {
            var json = Base64.getDecoder().decode(extract(text));
            var token = Json.mapper().readValue(new String(json, StandardCharsets.UTF_8), shape);
            if (token == null) {
                throw new InvalidTokenException("The token is empty");
            }
            return token;
        } catch (IllegalArgumentException notBase64) {
            throw new InvalidTokenException("The token is not base64", notBase64);
        } catch (JacksonException notJson) {
            throw new InvalidTokenException("The token holds no readable JSON", notJson);
        }
    }

    static void require(boolean present, String what) throws InvalidTokenException {
        if (!present) {
            throw new InvalidTokenException("The token has no " + what);
        }
    }

    /// Decodes unpadded base64 and returns the JSON object at its start; empty if that is
    /// incomplete. Without padding, only the end of that object separates a token from the words
    /// after it.
    private static Optional<byte[]> firstObject(String base64) {
        // Drops a single character after the last base64 group of four, since it holds no whole
        // byte.
        int usable = base64.length() % 4 == 1 ? base64.length() - 1 : base64.length();
        var bytes = Base64.getDecoder().decode(base64.substring(0, usable));
        try (var parser = Json.mapper().createParser(bytes)) {
            parser.nextToken();
            parser.skipChildren();
            return Optional.of(
                    Arrays.copyOf(bytes, (int) parser.currentLocation().getByteOffset()));
        } catch (JacksonException unfinished) {
            return Optional.empty();
        }
    }

    private static String withoutSpace(String text) {
        return text.replaceAll("[\\s\\h]", "");
    }
}
