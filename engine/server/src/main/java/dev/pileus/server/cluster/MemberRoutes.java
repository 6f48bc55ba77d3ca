package dev.pileus.server.cluster;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberState.MemberStateChange;
import dev.pileus.api.MemberUpdate;
import dev.pileus.domain.Urls;
import dev.pileus.domain.certificates.AdvertisedAddresses;
import dev.pileus.domain.evacuation.EvacuationService;
import dev.pileus.domain.members.JoinTokensService;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.resources.ResourcesService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Listing;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import org.jspecify.annotations.Nullable;

/// Serves `/1.0/cluster/members`: lists, edits, evacuates and removes members, and issues join
/// tokens.
public final class MemberRoutes implements Routes {
    private static final String MEMBERS = "/1.0/cluster/members";
    private static final String MEMBER = MEMBERS + "/{name}";

    private final MembersService members;
    private final JoinTokensService tokens;
    private final AdvertisedAddresses network;
    private final RemovalProcedure removal;
    private final EvacuationService evacuations;
    private final ResourcesService resources;

    private final TargetForwarding forwarding;

    public MemberRoutes(
            MembersService members,
            JoinTokensService tokens,
            AdvertisedAddresses network,
            RemovalProcedure removal,
            EvacuationService evacuations,
            ResourcesService resources,
            TargetForwarding forwarding) {
        this.members = members;
        this.tokens = tokens;
        this.network = network;
        this.removal = removal;
        this.evacuations = evacuations;
        this.resources = resources;

        this.forwarding = forwarding;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(MEMBERS, Access.CLIENT, this::list)
                .post(MEMBERS, Access.TRUSTED, this::invite)
                .get(MEMBER, Access.CLIENT, this::show)
                .putAndPatch(MEMBER, Access.TRUSTED, this::update)
                .post(MEMBER, Access.TRUSTED, this::rename)
                .delete(MEMBER, Access.TRUSTED, removal::remove)
                .get(
                        MEMBER + "/state",
                        Access.CLIENT,
                        forwarding.byName(_ -> ApiResponse.of(resources.state())))
                .post(MEMBER + "/state", Access.TRUSTED, forwarding.byName(this::maintain));
    }

    private ApiResponse list(Request request) {
        return Listing.of(request, members.list(), MemberRoutes::url);
    }

    private ApiResponse invite(Request request) {
        var name = request.document(ServerName.class).text();
        return ApiResponse.accepted(tokens.create(name, network.fingerprint().hex()));
    }

    private ApiResponse show(Request request) {
        var member = members.get(request.parameter("name"));
        return ApiResponse.editable(member, member.writable());
    }

    private ApiResponse update(Request request) {
        var edit = request.edit(MemberUpdate.class);
        members.update(request.parameter("name"), found -> edit.apply(found.writable()));
        return ApiResponse.done();
    }

    private ApiResponse rename(Request request) {
        members.rename(request.parameter("name"), request.document(ServerName.class).text());
        return ApiResponse.done();
    }

    /// Evacuates or restores this member; the request has already been forwarded to the named one.
    private ApiResponse maintain(Request request) {
        return ApiResponse.accepted(evacuations.begin(request.document(MemberStateChange.class)));
    }

    private static String url(ClusterMember member) {
        return Urls.of("cluster", "members", member.serverName());
    }

    /// The request body that names the member for a join token, or the new name in a rename.
    record ServerName(@Nullable String serverName) {
        String text() {
            return serverName == null ? "" : serverName;
        }
    }
}
