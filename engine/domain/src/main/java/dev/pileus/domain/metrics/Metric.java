package dev.pileus.domain.metrics;

import java.util.Locale;

/// The metrics, with the names and types that dashboards for Incus and LXD expect.
public enum Metric {
    BOOT_TIME("boot_time_seconds", Type.COUNTER, "Unix time at which the instance started."),
    CPU_SECONDS("cpu_seconds_total", Type.COUNTER, "CPU time used, in seconds."),
    CPUS("cpu_effective_total", Type.GAUGE, "CPUs that the instance can run on."),
    DISK_READ_BYTES("disk_read_bytes_total", Type.COUNTER, "Bytes read from a block device."),
    DISK_READS("disk_reads_completed_total", Type.COUNTER, "Reads from a block device."),
    DISK_WRITTEN_BYTES(
            "disk_written_bytes_total", Type.COUNTER, "Bytes written to a block device."),
    DISK_WRITES("disk_writes_completed_total", Type.COUNTER, "Writes to a block device."),
    FILESYSTEM_AVAILABLE(
            "filesystem_avail_bytes", Type.GAUGE, "Space that ordinary users can still fill."),
    FILESYSTEM_FREE("filesystem_free_bytes", Type.GAUGE, "Unused space, including the reserve."),
    FILESYSTEM_SIZE("filesystem_size_bytes", Type.GAUGE, "Capacity of the file system."),
    MEMORY_ACTIVE_ANON("memory_Active_anon_bytes", Type.GAUGE, "Recently used anonymous memory."),
    MEMORY_ACTIVE_FILE("memory_Active_file_bytes", Type.GAUGE, "Recently used file pages."),
    MEMORY_ACTIVE("memory_Active_bytes", Type.GAUGE, "Recently used memory."),
    MEMORY_CACHED("memory_Cached_bytes", Type.GAUGE, "Page cache."),
    MEMORY_DIRTY("memory_Dirty_bytes", Type.GAUGE, "Changed pages that are not yet on disk."),
    MEMORY_INACTIVE_ANON(
            "memory_Inactive_anon_bytes",
            Type.GAUGE,
            "Anonymous memory that was not used recently."),
    MEMORY_INACTIVE_FILE(
            "memory_Inactive_file_bytes", Type.GAUGE, "File pages that were not used recently."),
    MEMORY_INACTIVE("memory_Inactive_bytes", Type.GAUGE, "Memory that was not used recently."),
    MEMORY_MAPPED("memory_Mapped_bytes", Type.GAUGE, "File pages mapped into processes."),
    MEMORY_AVAILABLE(
            "memory_MemAvailable_bytes",
            Type.GAUGE,
            "Free memory plus the page cache, without shared memory."),
    MEMORY_FREE("memory_MemFree_bytes", Type.GAUGE, "Memory left below the limit."),
    MEMORY_TOTAL(
            "memory_MemTotal_bytes", Type.GAUGE, "The memory limit, or the memory of the host."),
    MEMORY_RSS("memory_RSS_bytes", Type.GAUGE, "Anonymous memory."),
    MEMORY_SHMEM("memory_Shmem_bytes", Type.GAUGE, "Shared memory and tmpfs."),
    MEMORY_SWAP("memory_Swap_bytes", Type.GAUGE, "Swap space in use."),
    MEMORY_UNEVICTABLE("memory_Unevictable_bytes", Type.GAUGE, "Memory that cannot be reclaimed."),
    MEMORY_WRITEBACK("memory_Writeback_bytes", Type.GAUGE, "Pages that are being written to disk."),
    OOM_KILLS("memory_OOM_kills_total", Type.COUNTER, "Processes killed for lack of memory."),
    RECEIVE_BYTES("network_receive_bytes_total", Type.COUNTER, "Bytes received."),
    RECEIVE_DROP(
            "network_receive_drop_total",
            Type.COUNTER,
            "Packets dropped instead of being received."),
    RECEIVE_ERRS("network_receive_errs_total", Type.COUNTER, "Packets received with errors."),
    RECEIVE_PACKETS("network_receive_packets_total", Type.COUNTER, "Packets received."),
    TRANSMIT_BYTES("network_transmit_bytes_total", Type.COUNTER, "Bytes sent."),
    TRANSMIT_DROP(
            "network_transmit_drop_total", Type.COUNTER, "Packets dropped instead of being sent."),
    TRANSMIT_ERRS("network_transmit_errs_total", Type.COUNTER, "Packets sent with errors."),
    TRANSMIT_PACKETS("network_transmit_packets_total", Type.COUNTER, "Packets sent."),
    OPERATIONS("operations_total", Type.COUNTER, "Operations on this member."),
    PROCESSES("procs_total", Type.GAUGE, "Processes and threads in the instance."),
    TIME("time_seconds", Type.COUNTER, "Unix time of the measurement."),
    UPTIME("uptime_seconds", Type.COUNTER, "Seconds since the daemon started."),
    WARNINGS("warnings_total", Type.COUNTER, "Warnings in the cluster that are not resolved.");

    private final String suffix;
    private final Type type;
    private final String help;

    Metric(String suffix, Type type, String help) {
        this.suffix = suffix;
        this.type = type;
        this.help = help;
    }

    /// Returns the metric's name with the product prefix, such as `incus_procs_total`.
    ///
    /// @param product `incus` or `lxd`
    String fullName(String product) {
        return product + "_" + suffix;
    }

    /// Returns the `HELP` and `TYPE` lines.
    String header(String product) {
        var name = fullName(product);
        return "# HELP "
                + name
                + " "
                + help
                + "\n# TYPE "
                + name
                + " "
                + type.name().toLowerCase(Locale.ROOT)
                + "\n";
    }

    private enum Type {
        COUNTER,
        GAUGE
    }
}
