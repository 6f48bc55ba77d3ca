package dev.pileus.model.internal.microcloud;

import dev.pileus.api.Product;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// The obstacles and cautions for an LXD cluster that MicroCloud manages. MicroCloud, MicroCeph and
/// MicroOVN each keep a database and a member list, which no request to LXD changes.
public final class MicroCloud {

    /// The server setting in which MicroCloud 2.1.1 and later store their version at each start.
    private static final String KEY = "user.microcloud";

    private MicroCloud() {}

    /// Returns whether MicroCloud manages the cluster. Other products than LXD may have inherited
    /// the setting from a migration or a restore.
    public static boolean manages(ClusterImage image) {
        var server = image.server();
        return server.product() == Product.LXD && !server.config().getOrDefault(KEY, "").isEmpty();
    }

    /// Returns why no server may join through the console; empty unless this is a MicroCloud.
    public static Optional<Remark> joinObstacle(ClusterImage image) {
        return manages(image)
                ? Optional.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("microcloud.join"),
                                Phrase.of("microcloud.join.detail")))
                : Optional.empty();
    }
}
