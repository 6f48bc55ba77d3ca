package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// A pool that several members see, and that knows which of them has each volume mounted. Like
/// Ceph's block devices, it refuses a second mount unless it has [PoolFeature#MULTI_MOUNT].
public final class FakeSharedPool {
    /// Runs before each fence, and may throw.
    public volatile Runnable whileFencing = () -> {};

    /// Runs between the confirmation of a fence and its effect, and may throw.
    public volatile Runnable whileBlocklisting = () -> {};

    /// Runs when a member aborts its fenced client, and may throw.
    public volatile Runnable whileAborting = () -> {};

    /// Runs when a snapshot is taken, and may throw.
    public volatile Runnable whileSnapshotting = () -> {};

    public volatile Optional<String> idmapObstacle = Optional.empty();

    private final Path folder;
    private final Set<PoolFeature> features;

    /// Whether each mount still has access.
    private final Map<Mount, Boolean> mounts = new ConcurrentHashMap<>();

    private record Mount(String member, VolumeName volume) {}

    public FakeSharedPool(Path folder, PoolFeature feature) {
        this.folder = folder;
        this.features = Set.of(PoolFeature.SHARED, feature);
    }

    /// Returns the pool as the member with this ID sees it.
    public VolumeDriver seenBy(long member) {
        return new View(Long.toString(member));
    }

    /// Returns the members that can write to a volume, as `m1`, `m2` and so on.
    public List<String> writers(VolumeName volume) {
        return mounts.entrySet().stream()
                .filter(mount -> mount.getValue() && mount.getKey().volume().equals(volume))
                .map(mount -> "m" + mount.getKey().member())
                .sorted()
                .toList();
    }

    private final class View extends PlainVolumes {
        private final String member;

        View(String member) {
            super(folder, new PlainFolders(), features);
            this.member = member;
        }

        @Override
        public boolean isMounted(VolumeName volume) {
            return mounts.containsKey(new Mount(member, volume));
        }

        @Override
        public Path mount(VolumeName volume) {
            if (!isMounted(volume)) {
                requireFree(volume);
                mounts.put(new Mount(member, volume), true);
            }
            return path(volume);
        }

        private void requireFree(VolumeName volume) {
            if (!features.contains(PoolFeature.MULTI_MOUNT) && !writers(volume).isEmpty()) {
                throw new ApiException(500, volume.name() + " is mounted on " + writers(volume));
            }
        }

        @Override
        public Optional<String> idmapObstacle(boolean readOnly) {
            return idmapObstacle;
        }

        @Override
        public void unmount(VolumeName volume) {
            mounts.remove(new Mount(member, volume));
        }

        @Override
        public void rename(VolumeName from, VolumeName to) {
            unmount(from);
            requireFree(from);
            super.rename(from, to);
        }

        @Override
        public void delete(VolumeName volume) {
            unmount(volume);
            requireFree(volume);
            super.delete(volume);
        }

        @Override
        public void snapshot(VolumeName volume, String name) throws InterruptedException {
            whileSnapshotting.run();
            super.snapshot(volume, name);
        }

        @Override
        public InputStream send(VolumeName volume, String snapshot) {
            throw new AssertionError("Nothing may be copied");
        }

        @Override
        public void fence(VolumeName volume, Runnable confirm) {
            revoke(
                    mount -> mount.volume().equals(volume) && !mount.member().equals(member),
                    confirm);
        }

        @Override
        public void fence(VolumeName volume, String other, Runnable confirm) {
            if (features.contains(PoolFeature.MULTI_MOUNT)) {
                revoke(mount -> mount.member().equals(other), confirm);
            } else {
                fence(volume, confirm);
            }
        }

        @Override
        public void abortFencedClient() {
            whileAborting.run();
        }

        private void revoke(Predicate<Mount> which, Runnable confirm) {
            whileFencing.run();
            var found = mounts.keySet().stream().filter(which).toList();
            confirm.run();
            whileBlocklisting.run();
            mounts.replaceAll((mount, access) -> access && !found.contains(mount));
        }
    }
}
