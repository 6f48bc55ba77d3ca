/// Transfers of files to and from instances.
@NullMarked
package dev.pileus.model.instances.files;

import org.jspecify.annotations.NullMarked;
