/// The SFTP endpoint of instances. Not API.
@NullMarked
package dev.pileus.client.internal.sftp;

import org.jspecify.annotations.NullMarked;
