package dev.pileus.cloud.host;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/// Asks the kernel whether a block device is in exclusive use, as it is by ZFS, an OSD or a mount
/// in another namespace. Java's own `open` cannot pass `O_EXCL` without `O_CREAT`.
final class ExclusiveOpen {
    /// The `open` flags `O_RDONLY | O_EXCL | O_CLOEXEC`. Opening for writing would make udev reload
    /// the partitions.
    private static final int FLAGS = 0x80 | 0x80000;

    private static final int EBUSY = 16;

    private ExclusiveOpen() {}

    /// Returns whether the block device or one of its partitions is in exclusive use.
    ///
    /// @throws CloudException if it cannot be opened for another reason
    static boolean isRefused(String device) {
        int errno = tryOpen(device);
        if (errno != 0 && errno != EBUSY) {
            throw CloudException.of("host.device.failed", device, "errno " + errno);
        }
        return errno == EBUSY;
    }

    /// Opens and closes the device, and returns `errno`, or 0.
    private static int tryOpen(String device) {
        var integer = ValueLayout.JAVA_INT;
        var layout = Linker.Option.captureStateLayout();
        var open =
                function(
                        "open",
                        FunctionDescriptor.of(integer, ValueLayout.ADDRESS, integer),
                        Linker.Option.captureCallState("errno"),
                        Linker.Option.firstVariadicArg(2));
        var close = function("close", FunctionDescriptor.of(integer, integer));
        try (var arena = Arena.ofConfined()) {
            var state = arena.allocate(layout);
            int descriptor = (int) open.invokeExact(state, arena.allocateFrom(device), FLAGS);
            if (descriptor < 0) {
                var errno = MemoryLayout.PathElement.groupElement("errno");
                return state.get(integer, layout.byteOffset(errno));
            }
            close.invoke(descriptor);
            return 0;
        } catch (Throwable e) {
            throw new CloudException(Notice.error("host.device.failed", device, e.toString()), e);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(
            String name, FunctionDescriptor type, Linker.Option... options) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }
}
