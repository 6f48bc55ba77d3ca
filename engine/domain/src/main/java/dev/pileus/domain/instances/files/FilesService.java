package dev.pileus.domain.instances.files;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.Pids;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.HostedInstance;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Provides access to the files of the instances on this member. Thread-safe.
public final class FilesService {
    private final Pids pids;
    private final FileTrees trees;
    private final Database database;
    private final ThisMember here;
    private final KeyedLocks work;
    private final InstanceVolumes volumes;
    private final EventHub events;

    public FilesService(
            Pids pids,
            FileTrees trees,
            Database database,
            ThisMember here,
            KeyedLocks work,
            InstanceVolumes volumes,
            EventHub events) {
        this.pids = pids;
        this.trees = trees;
        this.database = database;
        this.here = here;
        this.work = work;
        this.volumes = volumes;
        this.events = events;
    }

    /// Opens an instance's file tree, which the caller must close.
    public FileTree open(HostedInstance guest) {
        mount(guest);
        return trees.open(guest.rootfs(), () -> pids.pid(guest.handle()));
    }

    /// Mounts the volume of a stopped instance under its lock, since a move may be handing the
    /// volume to another member.
    private void mount(HostedInstance guest) {
        if (local(guest).filter(instance -> !volumes.of(instance).isMounted()).isEmpty()) {
            return;
        }
        try {
            work.<ApiException>alone(
                    guest.id(), _ -> volumes.mount(local(guest).orElseThrow(FilesService::moved)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw moved();
        }
    }

    /// Reloads the instance; empty if it has left this member or the host path of its root file
    /// system has changed.
    private Optional<StoredInstance> local(HostedInstance guest) {
        return database.read(reader -> Instances.find(reader, guest.id()))
                .filter(instance -> instance.member() == here.id())
                .filter(instance -> volumes.rootfs(instance).equals(guest.rootfs()));
    }

    /// Verifies that a client's file change was made at the instance's current location. Waits for
    /// the instance's lock, since a move in progress may have copied the files before the change.
    ///
    /// @throws ApiException 409 if the change may be lost
    public void confirm(HostedInstance guest) {
        try {
            work.<ApiException>alone(guest.id(), _ -> requireHere(guest));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw moved();
        }
    }

    /// Throws 409 if the instance has moved. Loads it only if its row has changed, because this may
    /// run for thousands of files.
    private void requireHere(HostedInstance guest) {
        var isUnchanged =
                database.read(reader ->
                        !reader.select(
                                        "SELECT id FROM instances WHERE id = ? AND revision = ? AND node_id = ?",
                                        guest.id(),
                                        guest.revision(),
                                        here.id())
                                .isEmpty());
        if (!isUnchanged && local(guest).isEmpty()) {
            throw moved();
        }
    }

    private static ApiException moved() {
        return new ApiException(
                409, "The instance has moved, perhaps without this change: make it again");
    }

    /// Publishes the lifecycle event for a file action.
    public void publish(Done done, HostedInstance guest, String path) {
        events.publish(
                LifecycleEvent.of(done.action, guest.url()).in(guest.project()).with("path", path));
    }

    /// The file actions that have a lifecycle event.
    public enum Done {
        RETRIEVED("instance-file-retrieved"),
        PUSHED("instance-file-pushed"),
        DELETED("instance-file-deleted");

        private final String action;

        Done(String action) {
            this.action = action;
        }
    }

    /// Opens the files of instances on this member's host.
    public interface FileTrees {
        /// Opens the instance's `/`, including its mounts while it is running.
        ///
        /// @param rootfs the host path of its root file system
        /// @param pid supplies the current PID of its init process; empty while it is stopped
        FileTree open(Path rootfs, Supplier<OptionalLong> pid);
    }
}
