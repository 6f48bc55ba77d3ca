/// Manages storage pools with their two-phase creation, and defines what they need on a member's
/// host (contract 13). Start with [StoragePoolsService], and then read [PoolDriver] and
/// [VolumeDriver], which each storage driver implements.
@NullMarked
package dev.pileus.domain.storage;

import org.jspecify.annotations.NullMarked;
