package dev.pileus.server.http;

import java.net.URI;
import java.util.Arrays;
import java.util.List;

/// Filters the `used_by` list of a resource that several projects share to what the caller may see.
public final class UsedBy {
    private static final String PROJECT = "project=";

    private UsedBy() {}

    /// Returns the URLs that belong to projects that the caller may access.
    public static List<String> shown(Request request, List<String> urls) {
        return request.caller().isUnrestricted()
                ? urls
                : urls.stream().filter(url -> request.caller().mayUse(project(url))).toList();
    }

    private static String project(String url) {
        var query = URI.create(url).getQuery();
        return query == null
                ? "default"
                : Arrays.stream(query.split("&", -1))
                        .filter(part -> part.startsWith(PROJECT))
                        .map(part -> part.substring(PROJECT.length()))
                        .findFirst()
                        .orElse("default");
    }
}
