package dev.pileus.client;

import dev.pileus.api.Json;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/// Manages any collection that follows the API's conventions, such as `/1.0/network-acls`. A path
/// holds the unencoded segments below `/1.0`; the project is empty for a cluster-wide collection.
public final class CollectionCalls {
    private final Calls calls;
    private final String member;

    CollectionCalls(Calls calls) {
        this(calls, "");
    }

    private CollectionCalls(Calls calls, String member) {
        this.calls = calls;
        this.member = member;
    }

    /// Returns the calls for the entries of one member; an empty name targets none.
    public CollectionCalls at(String target) {
        return new CollectionCalls(calls, target);
    }

    /// Lists a collection, and sets each entry's `project`, which not every server reports.
    public <T> List<T> list(List<String> path, String project, Class<T> type) {
        return list(path, project, project, type);
    }

    private <T> List<T> list(List<String> path, String asked, String owner, Class<T> type) {
        var answer = calls.send(request("GET", path, asked).query("recursion", "1"));
        try {
            return answer.listOf(ObjectNode.class).stream()
                    .map(one -> Json.mapper().treeToValue(one.put("project", owner), type))
                    .toList();
        } catch (JacksonException malformed) {
            throw answer.failed(new Failure.Unreadable(malformed.getOriginalMessage()));
        }
    }

    /// Lists a collection in all projects that the client may see, with one request per project.
    ///
    /// @param feature the key that gives a project its own entries
    /// @param key identifies an entry within its project
    public <T> List<T> listByProject(
            List<String> path, String feature, Class<T> type, Function<T, ?> key) {
        return new AllProjects(calls)
                .shared(feature, (asked, owner) -> list(path, asked, owner, type), key);
    }

    public <T> Versioned<T> get(List<String> path, String project, Class<T> type) {
        return calls.send(request("GET", path, project)).versioned(type);
    }

    /// Adds an entry to the collection at `path`.
    public void create(List<String> path, String project, Object entry) {
        calls.changeOnHosts(request("POST", path, project).body(entry));
    }

    /// Replaces the writable part of an entry.
    ///
    /// @param etag from the preceding read; empty to overwrite unconditionally
    public void update(List<String> path, String project, Object update, String etag) {
        calls.changeOnHosts(request("PUT", path, project).body(update).ifMatch(etag));
    }

    public void delete(List<String> path, String project) {
        calls.changeOnHosts(request("DELETE", path, project));
    }

    private ApiRequest request(String method, List<String> path, String project) {
        return ApiRequest.of(method, path.getFirst(), path.stream().skip(1).toArray(String[]::new))
                .query("project", project)
                .query("target", member);
    }
}
