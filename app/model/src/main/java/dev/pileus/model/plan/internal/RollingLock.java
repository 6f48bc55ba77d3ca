package dev.pileus.model.plan.internal;

import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.model.plan.SafeToReboot.Ground;
import dev.pileus.model.store.ClusterImage;
import java.util.Optional;

/// Detects a rolling maintenance of any console, by the profile with which it locks the cluster.
public final class RollingLock {
    public static final String PROFILE = "pileus-rolling-maintenance";

    /// The ground against a reboot during a run, as a case of the released [Ground].
    public static final Ground GROUND = new Ground.RunningOperation("Rolling maintenance");

    private RollingLock() {}

    public static Optional<Profile> in(ClusterImage image) {
        return image.definitions().profile(Project.DEFAULT, PROFILE);
    }
}
