package dev.pileus.model.cluster;

import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerCalls.Permission;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.server.Capabilities;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How much of the cluster an LXD identity sees. LXD shows its settings to one with `can_edit`, but
/// silently leaves out of its lists what that identity may not view.
///
/// @param grants what its groups grant; empty unless all of that was read and understood
public record IdentityView(Extent extent, Optional<Set<Grant>> grants) {
    private IdentityView(Extent extent) {
        this(extent, Optional.empty());
    }

    public enum Extent {
        /// Access does not come from authorization groups, so the trust store decides.
        BY_CERTIFICATE,
        /// All projects, operations and warnings.
        EVERYTHING,
        PARTIAL,
        UNREAD
    }

    public static Extent of(ClusterImage image) {
        return in(image).extent();
    }

    public static IdentityView in(ClusterImage image) {
        return image.observations()
                .get(IdentityView.class)
                .orElseGet(() ->
                        new IdentityView(
                                applies(image.server()) ? Extent.UNREAD : Extent.BY_CERTIFICATE));
    }

    /// Returns the view of a fine-grained identity.
    public static IdentityView granting(Set<Permission> permissions) {
        var parsed = permissions.stream().map(Grant::of).toList();
        var grants =
                parsed.stream().flatMap(Optional::stream).collect(Collectors.toUnmodifiableSet());
        var onServer =
                grants.stream()
                        .filter(one -> one.type().equals("server"))
                        .map(Grant::entitlement)
                        .collect(Collectors.toSet());
        return new IdentityView(
                extent(onServer),
                Optional.of(grants).filter(_ -> parsed.stream().allMatch(Optional::isPresent)));
    }

    /// Returns whether lists may lack entities of a project, or of any project if the name is
    /// empty.
    public boolean mayMiss(String project) {
        return (extent == Extent.PARTIAL || extent == Extent.UNREAD)
                && grants.orElse(Set.of()).stream()
                        .filter(one ->
                                one.type().equals("project") && one.project().equals(project))
                        .map(Grant::entitlement)
                        .noneMatch(Set.of("viewer", "operator")::contains);
    }

    /// Asks the server for the current identity's view.
    ///
    /// @throws ClientException if that fails
    public static IdentityView read(ServerApi api, Server server) {
        var byCertificate = new IdentityView(Extent.BY_CERTIFICATE);
        try {
            return applies(server)
                    ? api.server().permissions().map(IdentityView::granting).orElse(byCertificate)
                    : byCertificate;
        } catch (ClientException failed) {
            // A certificate that is trusted only through a CA has no identity.
            if (failed.isNotFound() || failed.isBadRequest()) {
                return byCertificate;
            }
            throw failed;
        }
    }

    private static boolean applies(Server server) {
        var method = server.authUserMethod();
        return !method.isEmpty()
                && !method.equals("unix")
                && Capabilities.of(server).access().hasIdentities();
    }

    private static Extent extent(Set<String> granted) {
        boolean projects =
                granted.contains("can_view_projects") || granted.contains("project_manager");
        return granted.contains("admin")
                        || granted.contains("viewer")
                        || (projects
                                && granted.containsAll(
                                        Set.of("can_view_operations", "can_view_warnings")))
                ? Extent.EVERYTHING
                : Extent.PARTIAL;
    }

    /// Reads the current identity, and keeps the last answer if that fails.
    public static final class Observer implements ApiObserver {
        private static final Logger LOG = LoggerFactory.getLogger(IdentityView.class);

        @Override
        public Set<Part> needs() {
            return Set.of(Part.SERVER);
        }

        @Override
        public IdentityView observe(ServerApi api, ClusterImage image, InstantSource time) {
            try {
                return read(api, image.server());
            } catch (ClientException failed) {
                LOG.debug("Cannot read the current identity: {}", failed.getMessage());
                return in(image);
            }
        }
    }
}
