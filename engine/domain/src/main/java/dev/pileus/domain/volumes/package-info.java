/// Manages custom storage volumes, which hold data independently of instances (contract 13.4), and
/// warns of data that the database does not know. Start with [VolumesService] and
/// [VolumeSnapshotsService].
@NullMarked
package dev.pileus.domain.volumes;

import org.jspecify.annotations.NullMarked;
