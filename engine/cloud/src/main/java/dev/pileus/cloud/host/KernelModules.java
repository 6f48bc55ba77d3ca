package dev.pileus.cloud.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// Tells whether the running kernel has a module built in or loaded, or can load it. Loads none.
final class KernelModules {
    private final SystemFiles files;
    private final String index;
    private final String configuration;

    /// A module, with the option that builds it into the kernel.
    enum KernelModule {
        BRIDGE("bridge", "BRIDGE"),
        BTRFS("btrfs", "BTRFS_FS"),
        CEPH("ceph", "CEPH_FS"),
        DM_THIN_POOL("dm_thin_pool", "DM_THIN_PROVISIONING"),
        FUSE("fuse", "FUSE_FS"),
        MACVLAN("macvlan", "MACVLAN"),
        RBD("rbd", "BLK_DEV_RBD"),
        VXLAN("vxlan", "VXLAN"),
        ZFS("zfs", "ZFS");

        final String moduleName;
        private final String option;

        KernelModule(String moduleName, String option) {
            this.moduleName = moduleName;
            this.option = option;
        }
    }

    KernelModules(SystemFiles files) {
        this.files = files;
        var folder = "/lib/modules/" + files.text("/proc/sys/kernel/osrelease");
        index =
                files.text(folder + "/modules.dep")
                        + "\n"
                        + files.text(folder + "/modules.builtin");
        configuration = configuration(files);
    }

    /// Returns whether a module is loaded, built in or loadable. `/sys/module` alone is not enough:
    /// it omits built-in modules without parameters.
    boolean has(KernelModule module) {
        var name = module.moduleName;
        var file = Pattern.compile("/" + name.replace("_", "[-_]") + "\\.ko");
        return Stream.of("/sys/module/", "/sys/fs/").anyMatch(at -> files.exists(at + name))
                || file.matcher(index).find()
                || configuration.contains("\nCONFIG_" + module.option + "=y");
    }

    /// Returns whether the Ceph client is built with the Kerberos ciphers, as it is in a kernel
    /// with a backport of `aes256k`.
    boolean cephUsesKerberos() {
        return Pattern.compile("/libceph\\.ko[^\\s:]*:.*/krb5\\.ko").matcher(index).find();
    }

    private static String configuration(SystemFiles files) {
        try (var file = Files.newInputStream(files.path("/proc/config.gz"));
                var text = new GZIPInputStream(file)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException absent) {
            return "";
        }
    }
}
