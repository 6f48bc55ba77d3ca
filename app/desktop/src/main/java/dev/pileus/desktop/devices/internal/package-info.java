/// The device list of a form, and the dialog for one device.
@NullMarked
package dev.pileus.desktop.devices.internal;

import org.jspecify.annotations.NullMarked;
