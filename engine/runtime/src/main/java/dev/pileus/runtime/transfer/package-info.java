/// Computes and applies the differences between directory trees.
///
/// The sender walks its tree in the order of the names, beside an index of what the receiver has
/// ([TreeIndex]). It writes the steps that change the one into the other ([DifferenceWriter]), and
/// the index for the next pass. Both are streams, so the heap does not limit the size of a tree.
@NullMarked
package dev.pileus.runtime.transfer;

import org.jspecify.annotations.NullMarked;
