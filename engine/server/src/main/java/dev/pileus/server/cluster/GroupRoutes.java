package dev.pileus.server.cluster;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.ClusterGroup.GroupChange;
import dev.pileus.domain.Urls;
import dev.pileus.domain.groups.GroupsService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.UsedBy;
import dev.pileus.server.http.routes.NewName;

/// Serves `/1.0/cluster/groups`: lists, creates, edits, renames and deletes cluster groups.
public final class GroupRoutes implements Routes {
    private static final String GROUPS = "/1.0/cluster/groups";
    private static final String GROUP = GROUPS + "/{name}";

    private final GroupsService groups;

    public GroupRoutes(GroupsService groups) {
        this.groups = groups;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(GROUPS, Access.CLIENT, this::list)
                .post(GROUPS, Access.TRUSTED, this::create)
                .get(GROUP, Access.CLIENT, this::show)
                .putAndPatch(GROUP, Access.TRUSTED, this::update)
                .post(GROUP, Access.TRUSTED, this::rename)
                .delete(GROUP, Access.TRUSTED, this::delete);
    }

    private ApiResponse list(Request request) {
        var all = groups.list().stream().map(group -> shown(request, group)).toList();
        return request.wantsObjects()
                ? ApiResponse.of(all)
                : ApiResponse.of(all.stream().map(group -> url(group.name())).toList());
    }

    private ApiResponse create(Request request) {
        var wanted = request.document(ClusterGroup.class);
        groups.create(wanted);
        return ApiResponse.created(url(wanted.name()));
    }

    private ApiResponse show(Request request) {
        var group = groups.get(request.parameter("name"));
        return ApiResponse.editable(shown(request, group), group.writable());
    }

    private ApiResponse update(Request request) {
        var edit = request.edit(GroupChange.class);
        groups.update(
                request.parameter("name"), found -> edit.apply(found.writable()).replace(found));
        return ApiResponse.done();
    }

    private ApiResponse rename(Request request) {
        var name = request.document(NewName.class).text();
        groups.rename(request.parameter("name"), name);
        return ApiResponse.created(url(name));
    }

    private ApiResponse delete(Request request) {
        groups.delete(request.parameter("name"));
        return ApiResponse.done();
    }

    private static ClusterGroup shown(Request request, ClusterGroup group) {
        return new ClusterGroup(
                group.name(),
                group.description(),
                group.members(),
                group.config(),
                UsedBy.shown(request, group.usedBy()));
    }

    private static String url(String name) {
        return Urls.of("cluster", "groups", name);
    }
}
