/// Defines the request and response types of the REST API of Incus, LXD and our engine, and does no
/// I/O. Start with [Envelope], which wraps the responses, and [Json], which maps them. The
/// subpackage `yaml` reads and writes YAML, and `backups` converts the description in a backup
/// archive.
@NullMarked
package dev.pileus.api;

import org.jspecify.annotations.NullMarked;
