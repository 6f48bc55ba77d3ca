package dev.pileus.model.store.internal;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.UnreadPart.Part;
import java.time.InstantSource;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How much of the cluster an LXD identity sees. LXD shows its settings to one with `can_edit`, but
/// silently leaves out of its lists what that identity may not view.
public record IdentityView(Extent extent) {
    public enum Extent {
        /// Access does not come from authorization groups, so the trust store decides.
        BY_CERTIFICATE,
        /// All projects, operations and warnings.
        EVERYTHING,
        PARTIAL,
        UNREAD
    }

    public static Extent of(ClusterImage image) {
        return Observations.of(image)
                .get(IdentityView.class)
                .map(IdentityView::extent)
                .orElseGet(() -> applies(image) ? Extent.UNREAD : Extent.BY_CERTIFICATE);
    }

    private static boolean applies(ClusterImage image) {
        var method = image.server().authUserMethod();
        return !method.isEmpty() && !method.equals("unix") && image.capabilities().hasIdentities();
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
    static final class Observer implements ApiObserver {
        private static final Logger LOG = LoggerFactory.getLogger(IdentityView.class);

        @Override
        public Set<Part> needs() {
            return Set.of(Part.SERVER);
        }

        @Override
        public IdentityView observe(ServerApi api, ClusterImage image, InstantSource time) {
            if (!applies(image)) {
                return new IdentityView(Extent.BY_CERTIFICATE);
            }
            try {
                return new IdentityView(
                        api.server()
                                .entitlements()
                                .map(granted -> extent(granted))
                                .orElse(Extent.BY_CERTIFICATE));
            } catch (ClientException failed) {
                LOG.debug("Cannot read the current identity: {}", failed.getMessage());
                // A certificate that is trusted only through a CA has no identity.
                return new IdentityView(
                        failed.isNotFound() || failed.isBadRequest()
                                ? Extent.BY_CERTIFICATE
                                : of(image));
            }
        }
    }
}
