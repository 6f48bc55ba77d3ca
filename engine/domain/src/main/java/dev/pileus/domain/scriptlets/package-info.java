/// Runs the cluster's placement scriptlet, and provides the cluster data that it queries (contract
/// 12.3).
@NullMarked
package dev.pileus.domain.scriptlets;

import org.jspecify.annotations.NullMarked;
