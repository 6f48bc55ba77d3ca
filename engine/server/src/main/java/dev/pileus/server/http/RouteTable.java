package dev.pileus.server.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// Maps HTTP methods and path templates to routes. Immutable.
public final class RouteTable {
    private record Path(PathTemplate template, Map<String, Route> methods) {}

    private final List<Path> paths;

    private RouteTable(List<Path> paths) {
        this.paths = List.copyOf(paths);
    }

    /// The result of looking up a method and a path.
    sealed interface Match {
        record Found(Route route, Map<String, String> parameters) implements Match {}

        record NoSuchMethod() implements Match {}

        record NoSuchPath() implements Match {}
    }

    /// Builds the table from the routes of all features.
    ///
    /// @throws IllegalArgumentException if a method and path are registered twice
    public static RouteTable of(List<Routes> features) {
        var builder = new Builder();
        features.forEach(feature -> feature.addTo(builder));
        return builder.build();
    }

    /// Looks up the route for an HTTP method and a path.
    ///
    /// @param segments the decoded segments of the path
    Match find(String method, List<String> segments) {
        for (var path : paths) {
            var parameters = path.template.match(segments);
            if (parameters.isPresent()) {
                var route = path.methods.get(method);
                return route == null
                        ? new Match.NoSuchMethod()
                        : new Match.Found(route, parameters.get());
            }
        }
        return new Match.NoSuchPath();
    }

    /// Returns a copy in which each route has the handler that the function returns for it.
    public RouteTable withHandlers(Function<Route, RouteHandler> handlers) {
        var builder = new Builder();
        for (var route : routes()) {
            builder.add(
                    route.method(), route.path().toString(), route.access(), handlers.apply(route));
        }
        return builder.build();
    }

    public List<Route> routes() {
        return paths.stream().flatMap(path -> path.methods.values().stream()).toList();
    }

    /// Collects routes while the server is put together.
    public static final class Builder {
        private final List<Path> paths = new ArrayList<>();

        private Builder() {}

        public Builder get(String path, Access access, RouteHandler handler) {
            return add("GET", path, access, handler);
        }

        public Builder head(String path, Access access, RouteHandler handler) {
            return add("HEAD", path, access, handler);
        }

        public Builder post(String path, Access access, RouteHandler handler) {
            return add("POST", path, access, handler);
        }

        public Builder put(String path, Access access, RouteHandler handler) {
            return add("PUT", path, access, handler);
        }

        public Builder patch(String path, Access access, RouteHandler handler) {
            return add("PATCH", path, access, handler);
        }

        public Builder putAndPatch(String path, Access access, RouteHandler handler) {
            return put(path, access, handler).patch(path, access, handler);
        }

        public Builder delete(String path, Access access, RouteHandler handler) {
            return add("DELETE", path, access, handler);
        }

        private Builder add(String method, String path, Access access, RouteHandler handler) {
            var route = new Route(method, new PathTemplate(path), access, handler);
            if (path(route.path()).methods.put(method, route) != null) {
                throw new IllegalArgumentException(method + " " + path + " is there twice");
            }
            return this;
        }

        private Path path(PathTemplate template) {
            for (var path : paths) {
                if (path.template.equals(template)) {
                    return path;
                }
            }
            var path = new Path(template, new TreeMap<>());
            paths.add(path);
            return path;
        }

        private RouteTable build() {
            paths.sort(Comparator.comparingInt(path -> path.template.variables()));
            return new RouteTable(paths);
        }
    }

    /// An API route: the handler and the required access for one HTTP method on one path.
    ///
    /// @param path a template such as `/1.0/certificates/{fingerprint}`
    public record Route(String method, PathTemplate path, Access access, RouteHandler handler) {}

    /// Serves one method of one path, on a virtual thread of its own: it may block.
    @FunctionalInterface
    public interface RouteHandler {
        /// Answers one request.
        ///
        /// @throws dev.pileus.api.ApiException to send an error response with its status and
        ///   message
        ApiResponse handle(Request request);
    }
}
