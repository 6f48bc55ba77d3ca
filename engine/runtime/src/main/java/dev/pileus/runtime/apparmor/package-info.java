/// Writes and loads the AppArmor profiles for containers, and for the host programs that read
/// untrusted input. Start with [AppArmor], and then read [ContainerProfile] or [ProgramProfile].
@NullMarked
package dev.pileus.runtime.apparmor;

import org.jspecify.annotations.NullMarked;
