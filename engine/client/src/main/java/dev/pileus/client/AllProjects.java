package dev.pileus.client;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;

import dev.pileus.api.Project;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// Lists the entities of all projects that the client may see, with one request per project. LXD
/// refuses `all-projects` to a restricted certificate, where Incus filters the list.
record AllProjects(Calls calls) {
    /// Lists the entities of all projects with one request (`atOnce`), and falls back to one
    /// request per project (`byProject`) if the server answers 403.
    static <T> List<T> orByProject(Supplier<List<T>> atOnce, Supplier<List<T>> byProject) {
        try {
            return atOnce.get();
        } catch (ClientException refusal) {
            if (refusal.isRefusal(HTTP_FORBIDDEN)) {
                return byProject.get();
            }
            throw refusal;
        }
    }

    /// Lists a top-level collection as [#orByProject] does.
    <T> List<T> list(String collection, Class<T> type, Supplier<List<T>> byProject) {
        var request =
                ApiRequest.of("GET", collection)
                        .query("recursion", "1")
                        .query("all-projects", "true");
        return orByProject(() -> calls.send(request).listOf(type), byProject);
    }

    /// Lists the entities of a kind that is never shared between projects, with one request per
    /// project.
    <T> List<T> own(Function<String, List<T>> read) {
        return new ProjectCalls(calls)
                .list().stream()
                        .flatMap(
                                project -> unlessDeleted(() -> read.apply(project.name())).stream())
                        .toList();
    }

    /// Lists the entities of a kind, such as images, that a project shares with the default project
    /// unless its `features.*` key is set. If the default project is hidden from the client, its
    /// entities are read through the projects that share them.
    ///
    /// @param read gets the project to ask for, and the project that owns what it lists
    /// @param key identifies an entity within its project
    <T> List<T> shared(
            String feature, BiFunction<String, String, List<T>> read, Function<T, ?> key) {
        var projects = new ProjectCalls(calls).list();
        boolean seesDefault = projects.stream().anyMatch(one -> one.name().equals(Project.DEFAULT));
        var found = new LinkedHashMap<List<?>, T>();
        for (var project : projects) {
            if (project.hasOwn(feature) || !seesDefault) {
                var owner = project.hasOwn(feature) ? project.name() : Project.DEFAULT;
                for (var entity : unlessDeleted(() -> read.apply(project.name(), owner))) {
                    found.putIfAbsent(List.of(owner, key.apply(entity)), entity);
                }
            }
        }
        return List.copyOf(found.values());
    }

    /// Lists one project's entities; returns an empty list if the project was deleted after the
    /// projects were listed.
    private static <T> List<T> unlessDeleted(Supplier<List<T>> read) {
        try {
            return read.get();
        } catch (ClientException failure) {
            if (failure.isNotFound()
                    && String.valueOf(failure.getMessage()).contains("Project not found")) {
                return List.of();
            }
            throw failure;
        }
    }
}
