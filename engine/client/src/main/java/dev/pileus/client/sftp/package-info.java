/// Reads and writes the files of an instance through its SFTP endpoint. Start with [SftpClient];
/// [FileOverwrite] gives a file new content in place.
@NullMarked
package dev.pileus.client.sftp;

import org.jspecify.annotations.NullMarked;
