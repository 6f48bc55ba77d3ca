/// Starts the console's window, and wires its features together. Start with [ConsoleMain], then
/// read [Console], which wires the window, and [OpenCluster], which wires a connected cluster.
/// Subpackages with the name of a subject of the model show that subject, and others such as
/// `shell`, `views` and `wizards` provide the frame and the parts that features share.
@NullMarked
package dev.pileus.desktop;

import org.jspecify.annotations.NullMarked;
