/// Uploads, finds and ejects the ISO files from which virtual machines are installed. Start with
/// [IsoRequest].
@NullMarked
package dev.pileus.model.instances.iso;

import org.jspecify.annotations.NullMarked;
