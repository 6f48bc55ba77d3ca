/// The file browser that instances and backups share.
@NullMarked
package dev.pileus.desktop.files;

import org.jspecify.annotations.NullMarked;
