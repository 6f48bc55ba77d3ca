package dev.pileus.model.change;

import dev.pileus.api.Product;
import dev.pileus.base.ShellWords;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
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
        return Capabilities.runsUnderMicroCloud(server.product())
                && !server.config().getOrDefault(KEY, "").isEmpty();
    }

    /// Returns why no server may join through the console; empty unless this is a MicroCloud.
    public static Optional<Remark> joinObstacle(ClusterImage image) {
        var obstacle =
                new Remark(
                        Tone.DANGER,
                        Phrase.of("microcloud.join"),
                        Phrase.of("microcloud.join.detail"));
        return Optional.of(obstacle).filter(_ -> manages(image));
    }

    /// Returns the caution that an update of LXD leaves the other snaps behind.
    public static Optional<Phrase> updateCaution(ClusterImage image) {
        return Optional.of(Phrase.of("microcloud.update")).filter(_ -> manages(image));
    }

    /// Returns the command that completes a removal from LXD, as a sentence.
    public static Phrase afterRemoval(String member, boolean answers) {
        var command = "sudo microcloud remove " + ShellWords.quotedIfNeeded(member);
        return Phrase.of("microcloud.remove.next", answers ? command : command + " --force");
    }

    /// Returns what a removal leaves undone. As an effect, it is not compared with plan files.
    public static List<Effect> ofRemoval(ClusterImage image, String member, boolean answers) {
        var effect =
                Effect.of(Effect.Kind.NOTE, Affected.Type.MEMBER.named(member), "microcloud.remove")
                        .because(afterRemoval(member, answers))
                        .withBackground(Remark.caution("microcloud.separate"));
        return manages(image) ? List.of(effect) : List.of();
    }

    /// Returns what a repair of LXD leaves undone. The settings of a cluster that is down are often
    /// unknown; any LXD then gets a conditional note instead of a warning.
    ///
    /// @param product the server that was found on the host
    /// @param advice the key of the message that says what is left to do
    public static List<Effect> ofRepair(ClusterImage image, Product product, String advice) {
        var effect =
                Effect.of(Effect.Kind.NOTE, Affected.DATABASE, "microcloud.repair")
                        .because(Phrase.of(advice));
        if (manages(image)) {
            return List.of(effect.withBackground(Remark.caution("microcloud.separate")));
        }
        boolean unknown = !image.isRead() || image.isRestricted();
        return Capabilities.runsUnderMicroCloud(product) && unknown
                ? List.of(effect.certainIf(false))
                : List.of();
    }
}
