package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Interrupts;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.HostProgram;
import java.time.Duration;

/// Loads the modules of `linux.kernel_modules` into the host's kernel, and respects its blacklist.
final class ModuleLoader {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private ModuleLoader() {}

    /// Loads a module unless the kernel has it.
    ///
    /// @throws ApiException 500 if it cannot be loaded
    static void load(String name) {
        if (HostFiles.ofThisHost().exists("sys/module/" + name.replace('-', '_'))) {
            return;
        }
        var modprobe =
                HostProgram.find("modprobe")
                        .orElseThrow(
                                () -> failure(name, "modprobe is missing (apt-get install kmod)"));
        var ended =
                Interrupts.call(
                        "modprobe",
                        () -> HostProgram.of(modprobe.toString(), "-b", "--", name).run(TIMEOUT));
        if (!ended.succeeded()) {
            throw failure(name, ended.errors().strip());
        }
    }

    private static ApiException failure(String name, String why) {
        return new ApiException(
                500, "Failed to load kernel module \"%s\": %s".formatted(name, why));
    }
}
