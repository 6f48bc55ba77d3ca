package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.instances.Containers.LiveDevices;
import dev.pileus.domain.instances.Pids;
import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.profiles.UnixDevice;
import dev.pileus.domain.proxies.ProxyDevice;
import dev.pileus.runtime.files.ContainerFiles.MountPoints;
import dev.pileus.runtime.network.ContainerInterfaces;
import dev.pileus.runtime.posix.Descriptor;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.MountView;
import dev.pileus.runtime.posix.RootDirectory;
import dev.pileus.runtime.proxies.ProxyServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/// Hotplugs devices by entering the namespaces of a container's init process. Runs none of the
/// container's own programs.
public final class LxcDevices implements LiveDevices {
    private final ProxyServers proxies;
    private final Pids pids;
    private final DeviceNodes nodes;
    private final MountPoints places = new MountPoints();
    private final ContainerInterfaces interfaces = new ContainerInterfaces();

    LxcDevices(Pids pids, DeviceNodes nodes) {
        this.nodes = nodes;
        this.pids = pids;
        this.proxies = new ProxyServers(pids);
    }

    @Override
    public void mount(String handle, ContainerSpec.Mount mount) {
        change(handle, mount.target(), (process, view) -> mount(process, view, mount));
    }

    /// Mounts the disks and device nodes of a container that is about to start.
    void mount(long process, ContainerSpec launch) {
        for (var mount : launch.mounts()) {
            change(process, mount.target(), (same, view) -> mount(same, view, mount));
        }
        for (var device : launch.grants().devices()) {
            change(
                    process,
                    device.path(),
                    (same, view) -> mountNode(launch.handle(), same, view, device));
        }
    }

    private void mount(long process, MountView view, ContainerSpec.Mount mount) throws IOException {
        try (var source =
                mount.subPath().isEmpty()
                        ? find(mount.within(), mount.source())
                        : VolumeSubPath.open(mount.source(), mount.subPath())) {
            places.make(process, mount.target(), Files.isDirectory(source.path()));
            view.show(source, mount.target(), mount.readOnly(), mount.shifted());
        }
    }

    /// Resolves a disk's source on the host. Symbolic links cannot escape the base directory, since
    /// any user with write access could plant one. The descriptor is what gets mounted, even if the
    /// path changes afterwards.
    private static Descriptor find(Path within, Path path) throws IOException {
        try (var directory = RootDirectory.at(within)) {
            return directory.find(within.relativize(path).toString(), true);
        }
    }

    /// Returns whether a disk's source path exists on the host.
    ///
    /// @param within the directory to which symbolic links are confined
    /// @param path the source, below that directory
    public static boolean exists(Path within, Path path) {
        try {
            find(within, path).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void unmount(String handle, String target) {
        change(handle, target, (process, view) -> view.hide(target));
    }

    @Override
    public void addNode(String handle, UnixDevice device) {
        change(
                handle,
                device.path(),
                (process, view) -> {
                    try {
                        nodes.add(handle, device);
                        mountNode(handle, process, view, device);
                    } catch (IOException | RuntimeException e) {
                        nodes.remove(handle, device);
                        throw e;
                    }
                });
    }

    private void mountNode(String handle, long process, MountView view, UnixDevice device)
            throws IOException {
        if (nodes.has(handle, device)) {
            var node = nodes.own(handle, device, process);
            places.make(process, device.path(), false);
            view.showDevice(node, device.path());
        }
    }

    @Override
    public void removeNode(String handle, UnixDevice device) {
        if (nodes.has(handle, device)) {
            change(
                    handle,
                    device.path(),
                    (process, view) -> {
                        // Denies the device first, since the container can obstruct the unmount.
                        nodes.remove(handle, device);
                        view.hide(device.path());
                        places.removeFile(process, device.path());
                    });
        }
    }

    @Override
    public void loadModules(List<String> names) {
        names.forEach(ModuleLoader::load);
    }

    @Override
    public void connect(String handle, ContainerSpec.Nic nic) {
        interfaces.connect(handle, pid(handle), nic);
    }

    @Override
    public void disconnect(String handle, ContainerSpec.Nic nic) {
        interfaces.disconnect(handle, pid(handle), nic);
    }

    @Override
    public void trackPhysical(String handle, ContainerSpec.Nic nic) {
        interfaces.trackPhysical(handle, pid(handle), nic);
    }

    @Override
    public void releasePhysical(String handle) {
        interfaces.releasePhysical(handle);
    }

    @Override
    public void openProxy(String handle, ProxyDevice proxy) {
        proxies.open(handle, proxy);
    }

    @Override
    public void closeProxy(String handle, String device) {
        proxies.close(handle, device);
    }

    @Override
    public void closeProxies(String handle) {
        proxies.close(handle);
    }

    /// Ends the proxies of all containers, when the daemon stops.
    public void shutDown() {
        proxies.shutDown();
    }

    /// An operation on a container's mounts.
    @FunctionalInterface
    private interface Change {
        void make(long process, MountView view) throws IOException;
    }

    private void change(String handle, String target, Change change) {
        change(
                pid(handle),
                target,
                (process, view) -> {
                    if (!pids.pid(handle).equals(OptionalLong.of(process))) {
                        throw stopped();
                    }
                    change.make(process, view);
                });
    }

    private static void change(long process, String target, Change change) {
        try (var view = MountView.of(process)) {
            change.make(process, view);
        } catch (ErrnoException e) {
            throw refused(target, e.words());
        } catch (IOException e) {
            throw refused(target, String.valueOf(e.getMessage()));
        } catch (FileProblem e) {
            throw refused(target, e.words());
        }
    }

    private long pid(String handle) {
        return pids.pid(handle).orElseThrow(LxcDevices::stopped);
    }

    private static ApiException stopped() {
        return new ApiException(400, "The instance has just stopped");
    }

    private static ApiException refused(String target, String why) {
        return new ApiException(
                500, "The device at \"%s\" cannot be changed: %s".formatted(target, why));
    }
}
