package dev.pileus.client;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Project;
import dev.pileus.api.Project.NewProject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Manages projects through `/1.0/projects`.
public final class ProjectCalls {
    private final Calls calls;

    ProjectCalls(Calls calls) {
        this.calls = calls;
    }

    public List<Project> list() {
        return calls.send(projects("GET").query("recursion", "1")).listOf(Project.class);
    }

    public Versioned<Project> get(String name) {
        return calls.send(ApiRequest.of("GET", "projects", name)).versioned(Project.class);
    }

    /// Replaces the description and config of a project.
    ///
    /// @param etag from the preceding read; empty to overwrite unconditionally
    public void update(String name, ConfigUpdate update, String etag) {
        calls.change(ApiRequest.of("PUT", "projects", name).body(update).ifMatch(etag));
    }

    /// Returns the config of each placement group of a project, by the group's name. Needs LXD's
    /// `instance_placement_groups`.
    public Map<String, Map<String, String>> placementGroups(String project) {
        var request =
                ApiRequest.of("GET", "placement-groups")
                        .query("project", project)
                        .query("recursion", "1");
        var groups = new HashMap<String, Map<String, String>>();
        for (var group : calls.send(request).listOf(JsonNode.class)) {
            groups.put(
                    group.path("name").asString(""),
                    group.path("config")
                            .propertyStream()
                            .collect(
                                    Collectors.toUnmodifiableMap(
                                            Map.Entry::getKey,
                                            one -> one.getValue().asString(""))));
        }
        return Map.copyOf(groups);
    }

    public void create(NewProject project) {
        calls.change(projects("POST").body(project));
    }

    /// Patches the non-empty fields and the config keys in `changes`, keeping all others.
    public void change(String name, ConfigUpdate changes) {
        calls.change(ApiRequest.of("PATCH", "projects", name).changes(changes));
    }

    public void delete(String name) {
        calls.change(ApiRequest.of("DELETE", "projects", name));
    }

    private static ApiRequest projects(String method) {
        return ApiRequest.of(method, "projects");
    }
}
