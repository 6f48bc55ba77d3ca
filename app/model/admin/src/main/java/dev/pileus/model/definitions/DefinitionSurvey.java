package dev.pileus.model.definitions;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.definitions.DefinitionRequest.Presence;
import dev.pileus.model.definitions.DefinitionRequest.Share;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The data that is read from the server before the wizard for a storage pool or network opens.
///
/// @param shares the state of an unfinished pool or network on each member that answered
/// @param devices the members' disks and interfaces, if the wizard opens on the page of the
///   member-specific settings
public record DefinitionSurvey(
        DefinitionKeys keys,
        Map<String, Share> shares,
        Optional<Map<String, MemberDevices>> devices) {
    public DefinitionSurvey {
        shares = Map.copyOf(shares);
    }

    /// Reads the configuration metadata and the state of an unfinished pool or network; blocks.
    /// After a failed creation only the member-specific settings can be changed, so the wizard
    /// opens on their page, if there is one; the members' disks and interfaces are then read for
    /// that page.
    ///
    /// @param begun the unfinished pool or network; empty for a new one
    public static DefinitionSurvey read(
            Kind kind, Optional<DefinitionRequest> begun, ServerApi server, ClusterImage image) {
        var keys = new DefinitionKeys(kind, server.server().configKeys(image.server()), image);
        var shares = begun.map(request -> shares(request, server, image)).orElse(Map.of());
        var devices =
                begun.filter(request -> request.in(image).isErrored())
                        .filter(request -> !keys.perMember(request.type()).isEmpty())
                        .filter(request -> !unready(request, shares, image).isEmpty())
                        .map(request -> devices(request, server, image));
        return new DefinitionSurvey(keys, shares, devices);
    }

    /// Reads the state of a pool or network on the members where it is defined; blocks. Omits
    /// members that do not answer.
    public static Map<String, Share> shares(
            DefinitionRequest request, ServerApi server, ClusterImage image) {
        var answering =
                request.in(image).members().stream()
                        .filter(member ->
                                image.member(member).filter(one -> !one.isSilent()).isPresent())
                        .toList();
        return Reads.byKey(
                answering, member -> Reads.attempt(() -> request.shareOf(server, member)));
    }

    /// Returns the members where a pool or network is not created. A member whose state was not
    /// read counts as ready if it is defined there.
    public static List<MemberImage> unready(
            DefinitionRequest request, Map<String, Share> shares, ClusterImage image) {
        var present = request.in(image).members();
        return image.members().stream()
                .filter(member ->
                        Optional.ofNullable(shares.get(member.name()))
                                .map(share -> !share.isCreated())
                                .orElse(!present.contains(member.name())))
                .toList();
    }

    /// Returns the members where a pool or network is defined but whose state was not read.
    public static List<String> unread(
            Presence presence, Map<String, Share> shares, ClusterImage image) {
        return image.memberNames().stream()
                .filter(member ->
                        presence.members().contains(member) && !shares.containsKey(member))
                .toList();
    }

    /// Reads the members' disks and interfaces, and the sources of the other pools; blocks.
    public static Map<String, MemberDevices> devices(
            DefinitionRequest request, ServerApi server, ClusterImage image) {
        var otherPools =
                image.definitions().poolNames().stream()
                        .filter(pool -> request.kind() == Kind.POOL && !pool.equals(request.name()))
                        .toList();
        var answering =
                image.members().stream()
                        .filter(member -> !member.isSilent())
                        .map(MemberImage::name)
                        .toList();
        return MemberDevices.read(server, answering, otherPools);
    }
}
