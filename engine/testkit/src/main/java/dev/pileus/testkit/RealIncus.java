package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Marks tests that need a real Incus 7.0. A parameter of type [IncusCluster] is the cluster that
/// all such tests of a JVM share: three members `m1` to `m3`, started on first use. After each test
/// it is reset to its baseline, or replaced. A test that needs a cluster for itself marks the
/// parameter with [OwnCluster].
///
/// Where Incus cannot run, the tests are skipped with the command that installs it; with the
/// environment variable `CI=true` they fail.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag(Tiers.CLUSTER)
@ExtendWith(RealIncus.IncusExtension.class)
public @interface RealIncus {

    /// Provides the clusters of [RealIncus].
    final class IncusExtension extends PeerExtension<IncusCluster> {
        IncusExtension() {
            super(Peer.INCUS, IncusCluster.class, 3, IncusCluster::start);
        }
    }
}
