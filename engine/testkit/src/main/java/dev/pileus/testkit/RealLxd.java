package dev.pileus.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// The tests of this class need a real LXD. A parameter of type [LxdCluster] is the cluster that
/// all such classes of the run share: two members `m1` and `m2`, started for the first one that
/// asks. After each class it is made tidy again ([RealCluster#tidy()]); what else a test changes,
/// it takes back. A test that needs a cluster for itself marks the parameter with [OwnCluster].
///
/// Where LXD cannot run, the class is skipped with the command that installs it; with the
/// environment variable `CI=true` it fails.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag(Tiers.CLUSTER)
@ExtendWith(RealLxd.LxdExtension.class)
public @interface RealLxd {

    /// What stands behind [RealLxd].
    final class LxdExtension extends PeerExtension<LxdCluster> {
        LxdExtension() {
            super(Peer.LXD, LxdCluster.class, 2, LxdCluster::start);
        }
    }
}
