package dev.pileus.runtime.storage.ceph;

import static dev.pileus.runtime.storage.ceph.CephClient.RBD;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// Maps images with the kernel's `rbd` module. A mapping is found by the address of its client,
/// since the numbers of devices are reused.
final class KernelMapper implements ImageMapper {
    private static final String DEVICES = "/sys/bus/rbd/devices";
    private static final String ADDRESS = "client";

    private final HostFiles kernel = HostFiles.ofThisHost();
    private final RbdImages images;

    KernelMapper(RbdImages images) {
        this.images = images;
    }

    @Override
    public void connect(String image, Path state) {
        var device =
                images.client().run(RBD, "map", images.spec(image), "--options", "noshare").strip();
        var address = addressOf(device.substring("/dev/rbd".length()));
        if (address.isEmpty()) {
            images.client().run(RBD, "unmap", device);
            throw new ApiException(500, "The kernel does not show the address of " + device);
        }
        StateFiles.write(state.resolve(ADDRESS), address.get());
    }

    @Override
    public boolean isConnected(Path state) {
        return find(state).isPresent();
    }

    @Override
    public Path device(Path state) {
        return find(state)
                .orElseThrow(() -> new ApiException(500, "The RBD image is no longer mapped"));
    }

    @Override
    public void resize(String image, Path state, long bytes) {
        images.resize(image, bytes);
    }

    @Override
    public boolean disconnect(Path state) {
        return CephHost.await(
                Duration.ofSeconds(5),
                () ->
                        find(state)
                                .map(device ->
                                        images.client()
                                                .attempt(RBD, "unmap", device.toString())
                                                .succeeded())
                                .orElse(true));
    }

    @Override
    public void abort(Path state) {
        // Does nothing: the kernel itself fails the requests of a blocklisted client.
    }

    private Optional<Path> find(Path state) {
        return StateFiles.read(state.resolve(ADDRESS))
                .flatMap(address ->
                        kernel.names(DEVICES).stream()
                                .filter(number -> addressOf(number).equals(Optional.of(address)))
                                .map(number -> Path.of("/dev/rbd" + number))
                                .findFirst());
    }

    private Optional<String> addressOf(String number) {
        return kernel.text(DEVICES + "/" + number + "/client_addr").map(String::strip);
    }
}
