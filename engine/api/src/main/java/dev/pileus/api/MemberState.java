package dev.pileus.api;

import java.util.List;
import java.util.Map;

/// `GET /1.0/cluster/members/NAME/state`: how loaded a member is (contract 9.5).
public record MemberState(SystemInfo sysinfo, Map<String, PoolUsage> storagePools) {
    public MemberState {
        sysinfo = sysinfo == null ? SystemInfo.NONE : sysinfo;
        storagePools = Absent.map(storagePools);
    }

    /// The system statistics of a member's host: memory in bytes, uptime in seconds, and load
    /// averages over 1, 5 and 15 minutes.
    public record SystemInfo(
            long uptime,
            List<Double> loadAverages,
            long totalRam,
            long freeRam,
            long sharedRam,
            long bufferedRam,
            long totalSwap,
            long freeSwap,
            int processes) {
        static final SystemInfo NONE = new SystemInfo(0, List.of(), 0, 0, 0, 0, 0, 0, 0);

        public SystemInfo {
            loadAverages = Absent.list(loadAverages);
        }
    }

    public record PoolUsage(Usage space, Usage inodes) {
        public PoolUsage {
            space = space == null ? Usage.NONE : space;
            inodes = inodes == null ? Usage.NONE : inodes;
        }
    }

    /// The used and total bytes of a storage pool or volume, or a pool's used and total inodes. For
    /// a volume, `total` is its quota; 0 if it has none.
    public record Usage(long used, long total) {
        static final Usage NONE = new Usage(0, 0);
    }

    /// Body of `POST /1.0/cluster/members/NAME/state`: evacuates or restores a member.
    ///
    /// @param action `evacuate` or `restore`
    /// @param mode for an evacuation: empty to use each instance's `cluster.evacuate`, or `auto`,
    ///   `migrate`, `live-migrate`, `stop` and, with `clustering_evacuation_stop_options`,
    ///   `stateful-stop`, `force-stop`. For a restore: empty or `skip`.
    public record MemberStateChange(String action, String mode) {
        public MemberStateChange {
            action = Absent.text(action);
            mode = Absent.text(mode);
        }

        public static MemberStateChange evacuate(String mode) {
            return new MemberStateChange("evacuate", mode);
        }

        public static MemberStateChange restore(String mode) {
            return new MemberStateChange("restore", mode);
        }
    }
}
