/// Sortable, filterable tables of the cluster's objects, whose updates keep the selection and the
/// scroll position.
@NullMarked
package dev.pileus.desktop.views;

import org.jspecify.annotations.NullMarked;
