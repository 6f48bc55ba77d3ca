/// What the catalogs of server and resource keys share.
@NullMarked
package dev.pileus.model.internal.settings;

import org.jspecify.annotations.NullMarked;
