/// The SFTP endpoint of instances.
@NullMarked
package dev.pileus.client.sftp;

import org.jspecify.annotations.NullMarked;
