/// Shows the device list of a form, and the dialog that adds or edits one device. Start with
/// [DeviceList] and [DeviceWorkflow].
@NullMarked
package dev.pileus.desktop.instances.forms.devices;

import org.jspecify.annotations.NullMarked;
