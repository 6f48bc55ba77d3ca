/// Keeps a copied or imported instance, a twin, from harming its original in the same cluster.
/// Start with [Twins]; [AutostartHold] keeps an instance from starting unattended.
@NullMarked
package dev.pileus.model.archives.twins;

import org.jspecify.annotations.NullMarked;
