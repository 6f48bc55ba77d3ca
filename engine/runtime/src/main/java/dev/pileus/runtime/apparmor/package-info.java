/// AppArmor profiles for containers, and for the host programs that read untrusted input.
@NullMarked
package dev.pileus.runtime.apparmor;

import org.jspecify.annotations.NullMarked;
