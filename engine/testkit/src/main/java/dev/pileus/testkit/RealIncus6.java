package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Marks tests that need a real Incus 6.0, as a parameter of type [Incus6Cluster]. The cluster is
/// shared between tests as [RealIncus] describes. Use it for the client's contract tests, and for
/// behaviour that differs from Incus 7.0.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag(Tiers.CLUSTER)
@ExtendWith(RealIncus6.Incus6Extension.class)
public @interface RealIncus6 {

    /// Provides the clusters of [RealIncus6].
    final class Incus6Extension extends PeerExtension<Incus6Cluster> {
        Incus6Extension() {
            super(Peer.INCUS_6, Incus6Cluster.class, 3, Incus6Cluster::start);
        }
    }
}
