/// Manages profiles, and validates and parses the configuration keys and devices of instances
/// (contract 18). Start with [ProfilesService], [InstanceOptions] and [DeviceOptions].
@NullMarked
package dev.pileus.domain.profiles;

import org.jspecify.annotations.NullMarked;
