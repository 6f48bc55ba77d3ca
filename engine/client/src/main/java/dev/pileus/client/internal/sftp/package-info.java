/// The SFTP endpoint of instances.
@NullMarked
package dev.pileus.client.internal.sftp;

import org.jspecify.annotations.NullMarked;
