package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.base.Deadline;
import dev.pileus.base.TimeSlice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Builds list responses: URLs or objects depending on `?recursion=`, narrowed by `?filter=`
/// (contract 2).
public final class Listing {
    /// The time limit for filtering one list.
    private static final Duration LONGEST = Duration.ofSeconds(20);

    private Listing() {}

    /// Returns the response for a list that is held in memory.
    ///
    /// @param url returns the URL of an object
    /// @throws dev.pileus.api.ApiException 400 if the filter is invalid or takes more than 20
    ///   seconds
    public static <T> ApiResponse of(Request request, List<T> objects, Function<T, String> url) {
        return of(request, objects, url, _ -> Map.of());
    }

    /// Returns the response for a list whose `?filter=` may also test derived boolean fields, which
    /// the listed objects do not have.
    ///
    /// @param derived returns the derived fields of an object
    public static <T> ApiResponse of(
            Request request,
            List<T> objects,
            Function<T, String> url,
            Function<T, Map<String, Boolean>> derived) {
        var chosen = objects.stream().filter(filter(request, derived)).toList();
        return request.wantsObjects()
                ? ApiResponse.of(chosen)
                : ApiResponse.of(chosen.stream().map(url).toList());
    }

    /// Returns the response for a possibly long list; the stream is consumed as the response is
    /// written.
    public static <T> ApiResponse flowing(
            Request request, Stream<T> objects, Function<T, String> url) {
        var chosen = objects.filter(filter(request, _ -> Map.of()));
        return new ApiResponse.Elements(
                request.wantsObjects() ? chosen.iterator() : chosen.map(url).iterator());
    }

    /// Returns whether the request has a non-blank `?filter=` parameter.
    public static boolean isFiltered(Request request) {
        return !request.query("filter").isBlank();
    }

    private static <T> Predicate<T> filter(
            Request request, Function<T, Map<String, Boolean>> derived) {
        if (!isFiltered(request)) {
            return object -> true;
        }
        var filter = Filter.parse(request.query("filter"));
        var end = Deadline.in(LONGEST);
        var slice = new TimeSlice();
        return object -> {
            if (end.passed()) {
                throw new ApiException(400, "The filter takes too long: use a simpler one");
            }
            slice.pauseIfSpent();
            var fields = (ObjectNode) JsonCodec.tree(object);
            derived.apply(object).forEach(fields::put);
            return filter.chooses(fields);
        };
    }
}
