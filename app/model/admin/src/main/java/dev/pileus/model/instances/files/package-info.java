/// Copies files and folders between this computer and an instance; start with [FileTransfer]. The
/// package also finds the reason for a failed start in an instance's log, and checks the name of a
/// new instance.
@NullMarked
package dev.pileus.model.instances.files;

import org.jspecify.annotations.NullMarked;
