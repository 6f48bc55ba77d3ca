/// Transfers of files to and from instances. Not API.
@NullMarked
package dev.pileus.model.instances.internal;

import org.jspecify.annotations.NullMarked;
