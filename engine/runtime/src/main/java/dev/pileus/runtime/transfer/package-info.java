/// Computes and applies the differences between directory trees.
///
/// The sender walks its tree in name order, in step with an index of the receiver's tree
/// ([TreeIndex]). It writes the steps that turn the receiver's tree into its own
/// ([DifferenceWriter]), and the index for the next pass. Both are streams, so the heap does not
/// limit the size of a tree.
@NullMarked
package dev.pileus.runtime.transfer;

import org.jspecify.annotations.NullMarked;
