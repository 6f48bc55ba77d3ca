package dev.pileus.domain.storage;

/// What a driver needs to know to create a volume.
///
/// @param size the quota in bytes; 0 for none, or for the driver's default where volumes need a
///   size
/// @param filesystem for volumes on block devices, such as `ext4`; empty for the pool's default
public record VolumeSettings(long size, String filesystem) {
    public static final VolumeSettings DEFAULT = new VolumeSettings(0, "");
}
