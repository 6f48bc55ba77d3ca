/// Shows the cluster's objects in sortable, filterable tables, whose updates keep the selection and
/// the scroll position. Start with [ClusterViews], which registers them, [TableDefinition], which
/// describes one, and [EntityTable], which holds its rows.
@NullMarked
package dev.pileus.desktop.views;

import org.jspecify.annotations.NullMarked;
