/// Describes the devices of instances and profiles, as forms show and edit them. Start with
/// [DeviceKind] and [DeviceDraft].
@NullMarked
package dev.pileus.model.instances.forms.devices;

import org.jspecify.annotations.NullMarked;
