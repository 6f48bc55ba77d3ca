package dev.pileus.server.http.routes;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Flags;
import dev.pileus.api.Project;
import dev.pileus.api.Project.NewProject;
import dev.pileus.domain.Urls;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.projects.ProjectsService;
import dev.pileus.domain.purge.ProjectPurge;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;

/// Serves `/1.0/projects`: lists, creates, edits, renames and deletes projects, and reports their
/// state.
public final class ProjectRoutes implements Routes {
    private static final String PROJECTS = "/1.0/projects";
    private static final String PROJECT = PROJECTS + "/{name}";

    private final ProjectsService projects;
    private final OperationsService operations;
    private final ProjectPurge purge;

    public ProjectRoutes(
            ProjectsService projects, OperationsService operations, ProjectPurge purge) {
        this.projects = projects;
        this.operations = operations;
        this.purge = purge;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(PROJECTS, Access.CLIENT, this::list)
                .post(PROJECTS, Access.TRUSTED, this::create)
                .get(PROJECT, Access.CLIENT, this::show)
                .putAndPatch(PROJECT, Access.TRUSTED, this::update)
                .post(PROJECT, Access.TRUSTED, this::rename)
                .delete(PROJECT, Access.TRUSTED, this::delete)
                .get(PROJECT + "/state", Access.CLIENT, this::state);
    }

    private ApiResponse list(Request request) {
        var visible =
                projects.list().stream()
                        .filter(project -> request.caller().mayUse(project.name()))
                        .toList();
        return Listing.of(request, visible, project -> Urls.of("projects", project.name()));
    }

    private ApiResponse create(Request request) {
        var wanted = request.document(NewProject.class);
        projects.create(wanted);
        return ApiResponse.created(Urls.of("projects", wanted.name()));
    }

    private ApiResponse show(Request request) {
        var project = visible(request);
        return ApiResponse.editable(project, project.writable());
    }

    private ApiResponse update(Request request) {
        projects.update(request.parameter("name"), request.edit(ConfigUpdate.class));
        return ApiResponse.done();
    }

    /// Renames in a background operation, as clients expect.
    private ApiResponse rename(Request request) {
        var name = request.parameter("name");
        var newName = request.document(NewName.class).text();
        projects.checkRename(name, newName);
        return ApiResponse.accepted(
                operations.start(
                        BackgroundTask.of(
                                "Renaming project", progress -> projects.rename(name, newName))));
    }

    private ApiResponse delete(Request request) {
        if (Flags.isOn(request.query("force"))) {
            purge.delete(request.parameter("name"));
        } else {
            projects.delete(request.parameter("name"));
        }
        return ApiResponse.done();
    }

    private ApiResponse state(Request request) {
        return ApiResponse.of(projects.state(visible(request)));
    }

    /// Returns the requested project; to a client restricted to others, it appears not to exist.
    private Project visible(Request request) {
        var project = projects.get(request.parameter("name"));
        if (!request.caller().mayUse(project.name())) {
            throw ProjectsService.unknown();
        }
        return project;
    }
}
