package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Marks tests that need a cluster of the Pileus engine, as a parameter of type [PileusCluster].
/// All such tests of a JVM share one cluster, as [RealIncus] describes.
///
/// Where the engine is not built or the `incus` client is missing, the tests are skipped and say
/// so; with the environment variable `CI=true` they fail.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag(Tiers.CLUSTER)
@ExtendWith(RealPileus.PileusExtension.class)
public @interface RealPileus {

    /// Injects a cluster of the Pileus engine into the [PileusCluster] parameters of tests marked
    /// [RealPileus].
    final class PileusExtension extends PeerExtension<PileusCluster> {
        PileusExtension() {
            super(Peer.PILEUS, PileusCluster.class, 3, PileusCluster::start);
        }
    }
}
