package dev.pileus.runtime.apparmor;

import dev.pileus.runtime.FakeHost;
import dev.pileus.runtime.HostFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/// The files of a kernel with AppArmor, and the real parser, which compiles profiles but does not
/// load them.
public final class AppArmorHost {
    public static final String KERNEL = "sys/kernel/security/apparmor/";

    public final FakeHost files;
    public final AppArmor appArmor;
    private final Path root;

    public AppArmorHost(Path root) throws IOException {
        this.root = root;
        files =
                new FakeHost(root)
                        .file("sys/module/apparmor/parameters/enabled", "Y")
                        .file(KERNEL + "features/mount/mask", "mount umount pivot_root")
                        .file(KERNEL + "features/domain/stack", "yes")
                        .file(KERNEL + ".ns_stacked", "no")
                        .file(KERNEL + ".remove", "")
                        .file("proc/self/status", "CapEff:\t000001ffffffffff")
                        .file("proc/self/attr/apparmor/current", "unconfined")
                        .file(
                                "apparmor_parser",
                                """
                                #!/bin/sh
                                tee "$0.input" | apparmor_parser --skip-kernel-load -M /etc/apparmor.d/abi/3.0 "$@"
                                """);
        Files.setPosixFilePermissions(
                root.resolve("apparmor_parser"), PosixFilePermissions.fromString("rwx------"));
        appArmor =
                new AppArmor(root, name -> Optional.of(root.resolve(name)).filter(Files::exists));
    }

    /// Returns the text of the profile that was loaded last; an empty string if there is none.
    public String loaded() {
        return new HostFiles(root).text("apparmor_parser.input").orElse("");
    }
}
