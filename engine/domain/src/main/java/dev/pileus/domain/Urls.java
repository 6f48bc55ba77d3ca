package dev.pileus.domain;

import dev.pileus.api.ApiException;
import dev.pileus.api.Project;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/// Builds the API URLs of objects.
public final class Urls {
    private static final int LONGEST_NAME = 200;

    private Urls() {}

    /// Returns `/1.0/` followed by the encoded segments, such as `/1.0/storage-pools/fast%20one`.
    public static String of(String... segments) {
        return "/1.0/" + Arrays.stream(segments).map(Urls::encode).collect(Collectors.joining("/"));
    }

    /// Returns the URL with a `project` query parameter, which is omitted for the default project.
    public static String in(String project, String... segments) {
        return of(segments)
                + (project.equals(Project.DEFAULT) ? "" : "?project=" + encode(project));
    }

    /// Throws 400 for a name that is empty, is too long or contains a slash.
    ///
    /// @param kind the start of the error message, such as `Profile`
    public static void requireSegment(String kind, String name) {
        if (name.isEmpty()) {
            throw new ApiException(400, "No name provided");
        }
        requireShort(name);
        if (name.contains("/")) {
            throw new ApiException(400, kind + " names may not contain slashes");
        }
    }

    /// Rejects a name that is too long for a URL, since such an object could never be deleted.
    ///
    /// @throws ApiException 400 if it has more than 200 characters
    public static void requireShort(String name) {
        if (name.length() > LONGEST_NAME) {
            throw new ApiException(400, "Names have at most %d characters".formatted(LONGEST_NAME));
        }
    }

    /// Percent-encodes a path segment or the value of a query parameter.
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
