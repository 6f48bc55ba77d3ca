/// Plans the changes of storage pools, networks, custom volumes, profiles, projects and images, and
/// checks their keys and the disks that a new pool formats. Start with the requests
/// [DefinitionChange], [VolumeRequest] and [ImageChange]. The subpackage `images` finds the image
/// for an instance, and `warnings` changes the servers' warnings.
@NullMarked
package dev.pileus.model.definitions;

import org.jspecify.annotations.NullMarked;
