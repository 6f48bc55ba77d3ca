/// Declares how each kind of resource other than members and instances is listed, read, changed and
/// used. Start with [ResourceKind] and its registry [ResourceKinds]. The subpackage `edits` plans
/// changes of resources, and `stored` checks what the server holds afterwards.
@NullMarked
package dev.pileus.model.resources;

import org.jspecify.annotations.NullMarked;
