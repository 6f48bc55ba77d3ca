/// Replacements for parts of Ratis, and access to its private fields.
@NullMarked
package dev.pileus.database.raft.ratis.internal;

import org.jspecify.annotations.NullMarked;
