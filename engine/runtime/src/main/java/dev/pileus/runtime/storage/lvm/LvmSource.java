package dev.pileus.runtime.storage.lvm;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.labels.LoopFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/// The device, volume group and thin pool of an LVM storage pool, as its config names them.
///
/// @param device the loop file or block device; without meaning for an existing volume group
record LvmSource(Backing backing, Path device, String group, String thinPool) {
    static final String SOURCE = "source";
    static final String GROUP = "lvm.vg_name";
    static final String THIN_POOL = "lvm.thinpool_name";

    /// The maximum length of a volume group's or thin pool's name, counting hyphens twice:
    /// device-mapper doubles them, and has 127 bytes for the group and a volume together.
    private static final int LONGEST = 56;

    private static final Pattern NAME = Pattern.compile("(?!-|\\.\\.?$)[\\w+.-]+");
    private static final Pattern RESERVED =
            Pattern.compile(
                    "(snapshot|pvmove|pileus_).*|.*_(cdata|cmeta|corig|cpool|cvol|wcorig|mlog|mimage|pmspare|rimage|rmeta|tdata|tmeta|vdata|imeta|iorig|vorigin).*");

    enum Backing {
        LOOP_FILE,
        DEVICE,
        EXISTING
    }

    /// Parses an LVM pool's config without accessing the host.
    ///
    /// @throws ApiException 400 if the keys contradict each other, or LVM would refuse a name
    static LvmSource of(LoopFile loop, Map<String, String> config) {
        var source = config.getOrDefault(SOURCE, "");
        var thinPool = checked(config.getOrDefault(THIN_POOL, "IncusThinPool"), THIN_POOL);
        if (RESERVED.matcher(thinPool).matches()) {
            throw new ApiException(
                    400,
                    "The name \"%s\" is reserved. Set %s to another"
                            .formatted(thinPool, THIN_POOL));
        }
        if (loop.isSource(source) || source.startsWith("/")) {
            var group = checked(config.getOrDefault(GROUP, loop.pool()), GROUP);
            return loop.isSource(source)
                    ? new LvmSource(Backing.LOOP_FILE, loop.path(), group, thinPool)
                    : new LvmSource(Backing.DEVICE, Path.of(source), group, thinPool);
        }
        if (!config.getOrDefault(GROUP, source).equals(source)) {
            throw new ApiException(400, "Invalid combination of source and lvm.vg_name properties");
        }
        return new LvmSource(Backing.EXISTING, Path.of(""), checked(source, SOURCE), thinPool);
    }

    private static String checked(String name, String key) {
        if (name.replace("-", "--").length() > LONGEST || !NAME.matcher(name).matches()) {
            throw new ApiException(
                    400,
                    "LVM does not accept the name \"%s\". Set %s to a short name of letters, digits and +_.-"
                            .formatted(name, key));
        }
        return name;
    }

    /// Returns the thin pool as LVM's commands name it.
    String thinPoolPath() {
        return group + "/" + thinPool;
    }
}
