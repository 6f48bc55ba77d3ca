/// The device list of a form, and the dialog for one device.
@NullMarked
package dev.pileus.desktop.instances.forms.devices;

import org.jspecify.annotations.NullMarked;
