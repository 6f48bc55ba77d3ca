package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Marks tests that need a real LXD. A parameter of type [LxdCluster] is the cluster that all such
/// tests of a JVM share: two members `m1` and `m2`, started on first use. After each test it is
/// reset to its baseline, beginning with [RealCluster#tidy()], or replaced. A test that needs a
/// cluster for itself marks the parameter with [OwnCluster].
///
/// Where LXD cannot run, the tests are skipped with the command that installs it; with the
/// environment variable `CI=true` they fail.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag(Tiers.CLUSTER)
@ExtendWith(RealLxd.LxdExtension.class)
public @interface RealLxd {

    /// Injects a real LXD cluster into the [LxdCluster] parameters of tests marked [RealLxd].
    final class LxdExtension extends PeerExtension<LxdCluster> {
        LxdExtension() {
            super(Peer.LXD, LxdCluster.class, 2, LxdCluster::start);
        }
    }
}
