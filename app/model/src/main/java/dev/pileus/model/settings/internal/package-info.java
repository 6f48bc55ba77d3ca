/// What the catalogs of server and resource keys share.
@NullMarked
package dev.pileus.model.settings.internal;

import org.jspecify.annotations.NullMarked;
