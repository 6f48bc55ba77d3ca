/// The devices of instances and profiles, as forms show and edit them.
@NullMarked
package dev.pileus.model.instances.forms.devices;

import org.jspecify.annotations.NullMarked;
